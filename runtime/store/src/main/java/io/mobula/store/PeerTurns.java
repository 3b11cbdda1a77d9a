package io.mobula.store;

import io.mobula.core.id.ProcessId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The read turns of one connection's peer. They end with the connection. Confined to the connection's reader thread. */
final class PeerTurns {
    /** Most turns of a peer. A correct peer never has as many. */
    static final int MAX_TURNS = 256;

    private final ReadTurnScheduler readTurns;
    private final ProcessId peer;
    private final Map<Subject, ReadTurn> turns = new HashMap<>();

    PeerTurns(ReadTurnScheduler readTurns, ProcessId peer) {
        this.readTurns = readTurns;
        this.peer = peer;
    }

    /** Handles the peer's request for a turn. If the peer asks again for the same object, its earlier turn ends. */
    void ask(BulkFrame.AskTurn ask, Consumer<BulkFrame.Answer> answer) throws BulkProtocolException {
        end(ask.subject(), false);
        if (turns.size() >= MAX_TURNS)
            throw new BulkProtocolException("it wants to read more than " + MAX_TURNS + " large objects at a time");
        var turn = new ReadTurn(ask, peer, answer);
        turns.put(ask.subject(), turn);
        if (ask.insists()) readTurns.insisted(turn);
        else readTurns.asked(turn);
    }

    /** Ends a turn. Does nothing if it has already ended, for example with an earlier connection. */
    void end(Subject subject, boolean whole) {
        ReadTurn turn = turns.remove(subject);
        if (turn != null) readTurns.ended(turn, whole);
    }

    void endAll() {
        readTurns.lost(peer);
        for (Subject subject : List.copyOf(turns.keySet())) end(subject, false);
    }
}
