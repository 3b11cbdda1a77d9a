package io.mobula.train.group;

import io.mobula.api.Retry;
import io.mobula.api.resource.Resources;
import io.mobula.api.resource.Strategy;
import io.mobula.api.spi.rule.RetryRule;
import io.mobula.train.Progress;
import io.mobula.train.Trainer;
import io.mobula.train.checkpoint.CheckpointFormat;
import io.mobula.train.checkpoint.Checkpoints;
import io.mobula.train.core.Plan;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** The options of a {@link Trainer}. */
public record TrainSettings(
        GroupSize size,
        Resources each,
        Strategy strategy,
        Retry retry,
        Optional<Checkpoints> checkpoints,
        Limits limits,
        Consumer<? super Progress> listener,
        Trainer.Display display) {
    /** The time that the ranks of a failed attempt have to end by themselves, before they are killed. */
    private static final Duration STOP = Duration.ofSeconds(10);

    /**
     * The time limits of a training run.
     *
     * @param hang how long ranks wait for one another
     * @param start how long the reservation of resources may take, and again the start of the workers
     */
    public record Limits(Duration hang, Duration start) {}

    public Plan plan() {
        return new Plan(
                size.kind(),
                scope() == Checkpoints.Scope.EVERY_RANK ? Plan.CheckpointRanks.EVERY_RANK : Plan.CheckpointRanks.RANK_0,
                RetryRule.of(retry),
                new Plan.Limits(limits.start.toNanos(), limits.hang.toNanos(), STOP.toNanos()));
    }

    public Checkpoints.Scope scope() {
        return checkpoints.map(Checkpoints::scope).orElse(Checkpoints.Scope.RANK_0);
    }

    public CheckpointFormat format() {
        return checkpoints.map(Checkpoints::format).orElseGet(CheckpointFormat::standard);
    }

    public TrainSettings withEach(Resources next) {
        return new TrainSettings(size, next, strategy, retry, checkpoints, limits, listener, display);
    }

    public TrainSettings withStrategy(Strategy next) {
        return new TrainSettings(size, each, next, retry, checkpoints, limits, listener, display);
    }

    public TrainSettings withRetry(Retry next) {
        return new TrainSettings(size, each, strategy, next, checkpoints, limits, listener, display);
    }

    public TrainSettings withCheckpoints(Optional<Checkpoints> next) {
        return new TrainSettings(size, each, strategy, retry, next, limits, listener, display);
    }

    public TrainSettings withLimits(Limits next) {
        return new TrainSettings(size, each, strategy, retry, checkpoints, next, listener, display);
    }

    public TrainSettings withListener(Consumer<? super Progress> next) {
        return new TrainSettings(size, each, strategy, retry, checkpoints, limits, next, display);
    }

    public TrainSettings withDisplay(Trainer.Display next) {
        return new TrainSettings(size, each, strategy, retry, checkpoints, limits, listener, next);
    }
}
