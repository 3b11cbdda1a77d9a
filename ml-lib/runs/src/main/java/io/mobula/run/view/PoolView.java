package io.mobula.run.view;

import io.mobula.run.AttachedRuns;
import io.mobula.run.RunClient;
import io.mobula.run.log.PoolShares;
import io.mobula.run.log.PoolTicket;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.StepKind;
import io.mobula.run.log.StepPaths;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The state of a pool, as the histories of the live runs give it.
 *
 * @param size empty if no decider has recorded it
 * @param uses the holders and then the waiting steps, each by priority and time
 */
public record PoolView(String name, Optional<PoolShares.Size> size, List<Use> uses) {
    /** The states of {@code PoolStatus}, which describes them. */
    public enum State {
        HOLDING,
        WAITING,
        WAITING_FOR_KEY,
        PAUSED
    }

    /**
     * A step that holds a slot or waits for one.
     *
     * @param step empty if the slot is for the whole run
     */
    public record Use(String run, String step, PoolTicket ticket, State state, long sinceMillis) {}

    private static final Comparator<Use> ORDER = Comparator.comparing(Use::state)
            .thenComparing(use -> use.ticket.priority(), Comparator.reverseOrder())
            .thenComparingLong(Use::sinceMillis);

    /** The pools in use, sorted by name. Reads the events of all live runs, one run after the other. */
    public static List<PoolView> all(RunClient client) {
        RunStore store = client.store();
        var uses = new TreeMap<String, List<Use>>();
        for (RunStore.Stored stored : store.list()) {
            RunSummary run = stored.summary();
            if (run.state().hasEnded() || AttachedRuns.isAttached(run) || client.isOrphaned(run)) continue;
            for (StepHistory entry :
                    store.history(run.id(), store.commands(run.id())).steps())
                use(run, entry)
                        .ifPresent(use -> uses.computeIfAbsent(use.ticket.pool(), _ -> new ArrayList<>())
                                .add(use));
        }
        return uses.entrySet().stream()
                .map(pool -> new PoolView(
                        pool.getKey(),
                        PoolShares.of(store.journal(), pool.getKey()).value().flatMap(PoolShares::size),
                        pool.getValue().stream().sorted(ORDER).toList()))
                .toList();
    }

    private static Optional<Use> use(RunSummary run, StepHistory entry) {
        if (entry.kind() != StepKind.POOL || !entry.isOpen()) return Optional.empty();
        PoolTicket ticket = PoolTicket.of(entry);
        String step = StepPaths.owner(entry.path()).replaceFirst("!run$", "");
        if (PoolTicket.holdsSlot(entry, run.program()))
            // The holder of a key's slot is shown by its entry for the pool itself.
            return Optional.of(new Use(
                            run.id(), step, ticket, State.HOLDING, ((RunEvent.Running) entry.last()).atMillis()))
                    .filter(_ -> !ticket.isForKey());
        State waiting = ticket.isForKey() ? State.WAITING_FOR_KEY : State.WAITING;
        State state = run.state() == RunSummary.State.PAUSED ? State.PAUSED : waiting;
        return Optional.of(new Use(run.id(), step, ticket, state, entry.firstMillis()));
    }
}
