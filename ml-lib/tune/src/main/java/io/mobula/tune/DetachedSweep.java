package io.mobula.tune;

import io.mobula.api.Mobula;
import io.mobula.run.RunLease;
import io.mobula.run.log.RunData;
import io.mobula.tune.exec.LocalSweep;
import io.mobula.tune.setup.SweepSetup;
import io.mobula.tune.state.Continuation;
import io.mobula.tune.state.SweepHistory;
import io.mobula.tune.state.SweepJournal;
import io.mobula.tune.view.Watcher;
import io.mobula.workflow.Steps;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.library.DetachedRuns;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The workflow of a detached sweep: one step, which resumes the saved sweep on a node. Runs store this record, so its
 * name and component stay.
 */
record DetachedSweep(String name) implements Workflow.Durable<@Nullable Void, @Nullable Void> {
    @Override
    public @Nullable Void run(Steps w, @Nullable Void input) {
        String sweep = name;
        w.task("sweep").cpus(0).retry(DetachedRuns.RETRY).run(() -> {
            execute(sweep);
        });
        return null;
    }

    private static void execute(String name) {
        Mobula mobula = Mobula.current();
        RunLease lease = DetachedRuns.claim(mobula);
        SweepSetup<?, ?> setup = setup(mobula, name, lease.data());
        try {
            var _ = Watcher.watch(resume(setup, lease), Display.NONE, Duration.ofDays(1));
        } catch (SweepException e) {
            throw e.code() == SweepException.Code.SWEEP_LOST ? new IllegalStateException(e.getMessage(), e) : e;
        }
    }

    /** Loads the {@link SearchPlan}, or a {@link SweepPlan} without one (ADR 101). */
    static SweepSetup<?, ?> setup(Mobula mobula, String name, RunData data) {
        Object plan = DetachedRuns.plan(data);
        return plan instanceof SweepPlan<?, ?> plain
                ? plain.setup(mobula, name)
                : ((SearchPlan<?, ?>) plan).setup(mobula, name);
    }

    private static <C, M> LocalSweep<C, M> resume(SweepSetup<C, M> setup, RunLease lease) {
        var history = new SweepHistory<>(setup.name(), lease.data(), setup.options());
        Continuation<C, M> how = history.continuation();
        SweepJournal.begin(setup, lease, history, how, Optional.empty());
        return LocalSweep.resume(setup, lease, history, how.proposals(), HostedTrials.orOwned(setup, lease));
    }
}
