package io.mobula.run;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Tracer;
import io.mobula.run.exec.IdleWatch;
import io.mobula.run.exec.LiveRun;
import io.mobula.run.exec.PoolStore;
import io.mobula.run.exec.Pools;
import io.mobula.run.exec.RunProgram;
import io.mobula.run.exec.Services;
import io.mobula.run.exec.Timers;
import io.mobula.run.host.Hosts;
import io.mobula.run.log.Ending;
import io.mobula.run.log.RunCopy;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.StepKind;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Replays a copied run with the real engine. Each thread stops at its first step that has no recorded end. */
public final class DryRun extends IdleWatch {
    /** A recorded step, and the step that the program has at its path. */
    public record Match(StepHistory recorded, RunEvent.Step expected) {}

    /**
     * The findings of a dry run.
     *
     * @param reached the recorded steps that the program reached, in their recorded order
     * @param missed the paths of the recorded steps and loops that it did not reach
     * @param added the paths of the new steps at which it stopped
     * @param ending empty if it stopped before its end
     */
    public record Outcome(List<Match> reached, List<String> missed, List<String> added, Optional<Ending> ending) {}

    private final Map<String, Match> reached = new ConcurrentHashMap<>();
    private final Set<String> reachedLoops = ConcurrentHashMap.newKeySet();
    private final Set<String> added = ConcurrentHashMap.newKeySet();

    DryRun() {}

    Outcome execute(Decider.Setup setup, RunCopy copy, Class<?> owner, RunProgram program) {
        RunSummary summary = copy.summary();
        var journal = new DryRunJournal(copy);
        var store = new RunStore(journal);
        // The clock stays at the start of the run, so that no open timer is due.
        var timers = new Timers(
                InstantSource.fixed(Instant.ofEpochMilli(summary.identity().startedMillis())), this);
        var hosts = new Hosts(setup.mobula(), setup.storage(), summary.program(), Journal.ABSENT);
        var pools = new Pools(new PoolStore(setup.storage(), summary.program(), Journal.ABSENT), timers, this);
        var services = new Services(setup.storage(), hosts, timers, pools, Journal.ABSENT, this, Tracer.OFF);
        var run = new LiveRun(services, store, new RunStore.Stored(summary, Journal.ABSENT));
        try {
            run.execute(_ -> owner, (_, _) -> program);
            awaitIdle(() -> true);
            return outcome(store, copy, journal.ending());
        } finally {
            var _ = run.abandon();
        }
    }

    /** Steps from before the latest retry are never missed, because the retry may have taken another way. */
    private Outcome outcome(RunStore store, RunCopy copy, Optional<Ending> ending) {
        String id = copy.summary().id();
        int generation = copy.commands().restarts().size();
        var matches = new ArrayList<Match>();
        var missed = new ArrayList<String>();
        for (StepHistory step : store.stepsInOrder(id)) {
            Match match = reached.get(step.path());
            if (match != null) matches.add(match);
            else if (step.began().generation() == generation && !isBookkeeping(step)) missed.add(step.path());
        }
        store.events(id, 0, event -> {
            if (event instanceof RunEvent.Rounds loop
                    && loop.generation() == generation
                    && !reachedLoops.contains(loop.path())) missed.add(loop.path());
        });
        missed.removeIf(store.history(id, copy.commands())::isInFinishedRound);
        return new Outcome(matches, missed, added.stream().sorted().toList(), ending);
    }

    private static boolean isBookkeeping(StepHistory step) {
        boolean namedByEngine = step.path().lastIndexOf('!') > step.path().lastIndexOf('/');
        return step.kind().isGuard()
                || step.kind() == StepKind.SKIPPED
                || (step.kind() == StepKind.VALUE && namedByEngine);
    }

    @Override
    public boolean isDryRun() {
        return true;
    }

    @Override
    public boolean mayBegin(RunSummary.Identity run, String path) {
        added.add(path);
        return false;
    }

    @Override
    public void reachedRecordedStep(StepHistory recorded, RunEvent.Step expected) {
        reached.put(recorded.path(), new Match(recorded, expected));
    }

    @Override
    public void reachedLoop(String path) {
        reachedLoops.add(path);
    }
}
