package io.mobula.store;

import io.mobula.core.id.ProcessId;
import io.mobula.core.store.ReadTree;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Decides when peers may read the large objects and blobs of this process, and which of them read from another copy instead (BULK-3). It knows an object only while somebody reads it or waits for it.
 *
 * <p>Thread safety: any thread; nothing blocks.
 */
final class ReadTurnScheduler {
    private final ServedData served;

    // Guarded by this.
    private final Map<Subject, ReadTree<ReadTurn>> trees = new HashMap<>();

    ReadTurnScheduler(ServedData served) {
        this.served = served;
    }

    /** A peer asks for a turn. */
    void asked(ReadTurn turn) {
        change(turn.subject, tree -> tree.asked(turn, turn.reader));
    }

    /** A peer insists on reading here and at once. */
    void insisted(ReadTurn turn) {
        change(turn.subject, tree -> List.of(tree.insisted(turn, turn.reader)));
    }

    /** A turn has ended. {@code whole} is true if its reader has the whole object now. */
    void ended(ReadTurn turn, boolean whole) {
        turn.end();
        change(turn.subject, tree -> tree.ended(turn, whole));
    }

    /** Removes a process without a connection from the known copies, because it may be dead. */
    void lost(ProcessId process) {
        List<Subject> subjects;
        synchronized (this) {
            subjects = List.copyOf(trees.keySet());
        }
        for (Subject subject : subjects) change(subject, tree -> tree.lost(process));
    }

    /**
     * Applies an event and starts the turns that it allows, outside the lock. If a turn cannot start because the object was freed, the next one follows. This is a loop because a recursion could
     * become too deep.
     */
    private void change(Subject subject, Function<ReadTree<ReadTurn>, List<ReadTree.Place<ReadTurn>>> event) {
        var placed = new ArrayDeque<>(decide(subject, event));
        while (!placed.isEmpty()) {
            ReadTree.Place<ReadTurn> next = placed.remove();
            if (next.turn().begin(served, next.copy())) continue;
            placed.addAll(decide(subject, tree -> tree.ended(next.turn(), false)));
        }
    }

    private synchronized List<ReadTree.Place<ReadTurn>> decide(
            Subject subject, Function<ReadTree<ReadTurn>, List<ReadTree.Place<ReadTurn>>> event) {
        ReadTree<ReadTurn> tree = trees.computeIfAbsent(subject, _ -> new ReadTree<>());
        List<ReadTree.Place<ReadTurn>> placed = event.apply(tree);
        if (tree.isIdle()) trees.remove(subject);
        return placed;
    }
}
