package io.mobula.tune.schedule;

import io.mobula.tune.Dimension;
import io.mobula.tune.Scheduler;
import io.mobula.tune.SearchSpace;
import io.mobula.tune.Standing;
import io.mobula.tune.Standings;
import io.mobula.tune.core.Ending;
import io.mobula.tune.core.Phase;
import io.mobula.tune.core.Policy;
import io.mobula.tune.core.SweepState;
import io.mobula.tune.core.TrialState;
import io.mobula.tune.point.StableRandom;
import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Shows the state of a sweep to its scheduler, and translates the answers for {@code tune.core}.
 *
 * @param configs the present configuration of each trial
 * @param allowed the constraints of the sweep
 */
public record SchedulerPolicy<C>(
        Scheduler scheduler, SearchSpace<C> space, long seed, IntFunction<C> configs, Predicate<C> allowed)
        implements Policy {
    @Override
    public Verdict afterReport(int trial, SweepState state) {
        return switch (scheduler.afterReport(new One(this, trial, state.trials().get(trial)), new All<>(this, state))) {
            case CONTINUE -> Verdict.CONTINUE;
            case WAIT -> Verdict.WAIT;
            case STOP -> Verdict.STOP;
            case COMPLETE -> awaitsResult() ? Verdict.CONTINUE : Verdict.COMPLETE;
        };
    }

    /** A trial in an open space that has passed the last rung runs to its end, because only that gives its result. */
    private boolean awaitsResult() {
        return space.isOpen() && (scheduler instanceof Scheduler.Asha || scheduler instanceof HyperBand);
    }

    @Override
    public List<Order> review(SweepState state) {
        return scheduler.review(new All<>(this, state)).stream()
                .<Order>map(order -> switch (order) {
                    case Scheduler.Order.Promote(int trial) -> new Order.Promote(trial);
                    case Scheduler.Order.Stop(int trial) -> new Order.Stop(trial);
                    case Scheduler.Order.Copy(int trial, int donor, List<Double> point) ->
                        new Order.Copy(trial, donor, point);
                })
                .toList();
    }

    private double[] point(int trial) {
        return space.pointOf(configs.apply(trial));
    }

    private record All<C>(SchedulerPolicy<C> policy, SweepState state) implements Standings {
        /** Each iteration has 2³² streams for its trials. The lowest streams belong to the search. */
        private static final long FIRST_STREAM = 1L << 62;

        @Override
        public List<Standing> trials() {
            return new AbstractList<>() {
                @Override
                public Standing get(int trial) {
                    return new One(policy, trial, state.trials().get(Objects.checkIndex(trial, size())));
                }

                @Override
                public int size() {
                    return state.nextFresh();
                }
            };
        }

        @Override
        public int planned() {
            return state.planned();
        }

        @Override
        public int active() {
            return state.planned() - state.tally().atRung() - state.tally().ended();
        }

        @Override
        public List<Dimension> dimensions() {
            return policy.space.dimensions();
        }

        @Override
        public boolean allows(double[] point) {
            return policy.allowed.test(policy.space.at(point));
        }

        @Override
        public RandomGenerator random(Standing trial) {
            return StableRandom.of(policy.seed, FIRST_STREAM + ((long) trial.iterations() << 32) + trial.number());
        }
    }

    private record One(SchedulerPolicy<?> policy, int number, TrialState state) implements Standing {
        @Override
        public int iterations() {
            return state.scores().size();
        }

        @Override
        public double score(int iteration) {
            return state.scores().at(iteration);
        }

        @Override
        public int promotions() {
            return state.rung();
        }

        @Override
        public boolean isWaiting() {
            return state.phase() instanceof Phase.AtRung;
        }

        @Override
        public boolean hasEnded() {
            return state.phase() instanceof Phase.Ended;
        }

        @Override
        public boolean isCompleted() {
            return state.phase() instanceof Phase.Ended ended && ended.ending() == Ending.COMPLETED;
        }

        @Override
        public boolean hasCheckpoint() {
            return state.isResumable();
        }

        @Override
        public double[] point() {
            return policy.point(number);
        }
    }
}
