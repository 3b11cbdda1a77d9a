package io.mobula.train;

import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.Task;
import io.mobula.api.resource.Resources;
import io.mobula.api.resource.Strategy;
import io.mobula.run.RunLease;
import io.mobula.train.group.GroupSize;
import io.mobula.train.group.TrainSettings;
import io.mobula.workflow.Steps;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.library.DetachedRuns;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The workflow of a detached training run: one step, which resumes the saved run on a node. If that node is drained, the
 * run continues in a further step. Runs store this record and its plans, so their names and components stay.
 */
record DetachedTraining(String name) implements Workflow.Durable<@Nullable Void, @Nullable Void> {
    /** The user's code and options. */
    record Plan(
            TrainLoop<?> loop,
            int workers,
            Resources each,
            Strategy strategy,
            Retry retry,
            Duration timeout,
            Duration startTimeout) {
        static Plan of(TrainLoop<?> loop, TrainSettings settings) {
            return new Plan(
                    loop,
                    settings.size().most(),
                    settings.each(),
                    settings.strategy(),
                    settings.retry(),
                    settings.limits().hang(),
                    settings.limits().start());
        }

        TrainSettings settings(GroupSize size) {
            return new TrainSettings(
                    size,
                    each,
                    strategy,
                    retry,
                    Optional.empty(),
                    new TrainSettings.Limits(timeout, startTimeout),
                    _ -> {},
                    Trainer.Display.NONE);
        }
    }

    /** The plan of an elastic group, which has at most {@code plan.workers()}. */
    record ElasticPlan(Plan plan, int fewest) {}

    /** Ends the step between two attempts, because its node is being drained. */
    static final class LeaderDrained extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** The plan to store: a {@link Plan} or an {@link ElasticPlan}. */
    static Record plan(TrainLoop<?> loop, TrainSettings settings) {
        Plan plan = Plan.of(loop, settings);
        return settings.size().isElastic()
                ? new ElasticPlan(plan, settings.size().fewest())
                : plan;
    }

    @Override
    public @Nullable Void run(Steps w, @Nullable Void input) {
        String run = name;
        Task<Boolean> lead = () -> execute(run);
        // Only a step that returns true has moved.
        for (int moves = 0; ; moves++) {
            String step = moves == 0 ? "train" : "train after move " + moves;
            if (!Objects.equals(w.task(step).cpus(0).retry(DetachedRuns.RETRY).run(lead), true)) return null;
        }
    }

    /** Returns whether the run must continue on another node. */
    private static boolean execute(String name) {
        Mobula mobula = Mobula.current();
        RunLease lease = DetachedRuns.claim(mobula);
        Object stored = DetachedRuns.plan(lease.data());
        Plan plan = stored instanceof ElasticPlan elastic ? elastic.plan : (Plan) stored;
        GroupSize size = stored instanceof ElasticPlan elastic
                ? GroupSize.elastic(elastic.fewest, plan.workers)
                : GroupSize.fixed(plan.workers);
        try {
            var _ = SavedTraining.<@Nullable Object>lead(
                    mobula, name, plan.loop(), plan.settings(size), lease, Optional.empty());
            return false;
        } catch (LeaderDrained drained) {
            return true;
        }
    }
}
