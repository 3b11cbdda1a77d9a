package io.mobula.mixed;

import static io.mobula.mixed.FaultyCluster.NODES;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Saved actors. At each kill, one call of each actor has changed the state, and another call waits behind it. */
final class ActorWorkload implements Workload {
    private final Gate gate;
    private final List<ActorHandle<Ledger>> actors = new ArrayList<>();
    private final List<ObjectRef<Integer>> running = new ArrayList<>();
    private final List<ObjectRef<Integer>> waiting = new ArrayList<>();

    ActorWorkload(Mobula mobula, Path folder) throws IOException {
        gate = Gate.in(folder.resolve("actors"), NODES);
        for (int i = 0; i < NODES; i++)
            actors.add(mobula.actor()
                    .name("ledger#" + i)
                    .maxRestarts(-1)
                    .maxRetries(RETRIES)
                    .start(Ledger::new));
    }

    @Override
    public List<Gate> gates() {
        return List.of(gate);
    }

    @Override
    public void begin(Round round) {
        running.clear();
        waiting.clear();
        for (int actor = 0; actor < NODES; actor++) call(gate, round, actor);
    }

    private void call(Gate gate, Round round, int actor) {
        running.add(actors.get(actor).call(ledger -> {
            int position = ledger.append(2 * round.number());
            gate.pass(round, actor);
            return position;
        }));
        waiting.add(actors.get(actor).call(ledger -> ledger.append(2 * round.number() + 1)));
    }

    @Override
    public void finish(Round round, Set<Long> killed) {
        for (ObjectRef<Integer> answer : running) assertEquals(2 * round.number(), answer.get(LIMIT));
        for (ObjectRef<Integer> answer : waiting) assertEquals(2 * round.number() + 1, answer.get(LIMIT));
    }

    @Override
    public void check() {
        for (ActorHandle<Ledger> actor : actors)
            assertEquals(
                    Ledger.after(2 * Round.ALL.size()),
                    actor.call(Ledger::snapshot).get(LIMIT));
        gate.assertNoFinishedRoundWasRepeated();
    }
}
