package io.mobula.workflow.internal;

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
import io.mobula.workflow.PoolStatus;
import io.mobula.workflow.PoolStatus.State;
import io.mobula.workflow.PoolStatus.Use;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the states of pools from the histories of the live runs. */
public final class PoolUses {
    private static final Comparator<Use> ORDER = Comparator.comparing(Use::state)
            .thenComparing(Use::priority, Comparator.reverseOrder())
            .thenComparing(Use::since);

    private PoolUses() {}

    /** The pools in use, sorted by name. Reads the events of all live runs, one run after the other. */
    public static List<PoolStatus> all(RunClient client) {
        RunStore store = client.store();
        var uses = new TreeMap<String, List<Use>>();
        for (RunStore.Stored stored : store.list()) {
            RunSummary run = stored.summary();
            if (run.state().hasEnded() || AttachedRuns.isAttached(run) || client.isOrphaned(run)) continue;
            for (StepHistory entry :
                    store.history(run.id(), store.commands(run.id())).steps())
                use(run, entry)
                        .ifPresent(
                                use -> uses.computeIfAbsent(PoolTicket.of(entry).pool(), _ -> new ArrayList<>())
                                        .add(use));
        }
        return uses.entrySet().stream()
                .map(pool -> status(store, pool.getKey(), pool.getValue()))
                .toList();
    }

    private static PoolStatus status(RunStore store, String name, List<Use> uses) {
        Optional<PoolShares.Size> size =
                PoolShares.of(store.journal(), name).value().flatMap(PoolShares::size);
        uses.sort(ORDER);
        return new PoolStatus(
                name,
                size.stream()
                        .mapToInt(PoolShares.Size::slots)
                        .filter(slots -> slots < Integer.MAX_VALUE)
                        .findFirst(),
                size.map(PoolShares.Size::interval).orElse(Duration.ZERO),
                uses.stream().filter(use -> use.state() == State.HOLDING).toList(),
                uses.stream().filter(use -> use.state() != State.HOLDING).toList());
    }

    private static Optional<Use> use(RunSummary run, StepHistory entry) {
        if (entry.kind() != StepKind.POOL || !entry.isOpen()) return Optional.empty();
        PoolTicket ticket = PoolTicket.of(entry);
        String step = StepPaths.owner(entry.path()).replaceFirst("!run$", "");
        boolean holds = PoolTicket.holdsSlot(entry, run.program());
        // The holder of a key's slot is shown by its entry for the pool itself.
        if (holds && ticket.isForKey()) return Optional.empty();
        State state = holds ? State.HOLDING : waiting(run, ticket);
        long sinceMillis = holds ? ((RunEvent.Running) entry.last()).atMillis() : entry.firstMillis();
        return Optional.of(
                new Use(run.id(), step, ticket.key(), ticket.priority(), state, Instant.ofEpochMilli(sinceMillis)));
    }

    private static State waiting(RunSummary run, PoolTicket ticket) {
        if (run.state() == RunSummary.State.PAUSED) return State.PAUSED;
        return ticket.isForKey() ? State.WAITING_FOR_KEY : State.WAITING;
    }
}
