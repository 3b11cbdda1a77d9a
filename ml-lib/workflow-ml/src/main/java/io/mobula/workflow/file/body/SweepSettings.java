package io.mobula.workflow.file.body;

import io.mobula.api.Retry;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.AddedField;
import io.mobula.tune.Display;
import io.mobula.tune.Domain;
import io.mobula.tune.Scheduler;
import io.mobula.tune.Search;
import io.mobula.tune.SearchSpace;
import io.mobula.tune.Tuner;
import io.mobula.workflow.file.expression.Data;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** The options of a step {@code sweep} that are known before the run. */
public record SweepSettings(
        SequencedMap<String, Domain<?>> space,
        Objective objective,
        Search search,
        Scheduler scheduler,
        Resources resources,
        Limits limits,
        @AddedField boolean retriesFailed) {
    /** The one of the {@link #NUMBERS} that may also be the word {@code never}. */
    public static final String GIVE_UP = "give-up-after";

    /** The keys of the further options, which may be expressions. */
    public static final List<String> NUMBERS =
            List.of("trials", "concurrency", "seed", "repeats", "goal", "patience", "retry", "workers", GIVE_UP);

    public record Objective(String metric, boolean maximizes) {}

    public record Limits(Optional<Duration> budget, Optional<Duration> trialTimeout) {}

    public Tuner<Map<String, Object>, Map<String, Object>> tuner() {
        var over = Tuner.over(space.isEmpty() ? SearchSpace.open() : SearchSpace.named(space));
        var tuner = (objective.maximizes ? over.maximize(objective.metric) : over.minimize(objective.metric))
                .search(search)
                .scheduler(scheduler)
                .resources(resources)
                .display(Display.LINES)
                .resume();
        if (retriesFailed) tuner = tuner.retryFailed().resumeEarlier();
        tuner = limits.budget.map(tuner::budget).orElse(tuner);
        return limits.trialTimeout.map(tuner::trialTimeout).orElse(tuner);
    }

    /** Sets one of the {@link #NUMBERS}. Throws {@code IllegalArgumentException} if the value does not fit. */
    public static <C, M> Tuner<C, M> with(Tuner<C, M> tuner, String key, @Nullable Object value) {
        if (key.equals(GIVE_UP) && "never".equals(value)) return tuner.neverGiveUp();
        if (key.equals(GIVE_UP) && !(value instanceof Number count && count.doubleValue() >= 1))
            throw new IllegalArgumentException(
                    key + " must be 1 or more, or the word never, but it is " + Data.describe(value));
        if (!(value instanceof Number given))
            throw new IllegalArgumentException(key + " must be a number, but it is " + Data.describe(value));
        BigDecimal number = Data.decimal(given);
        try {
            return switch (key) {
                case "trials" -> tuner.trials(number.intValueExact());
                case "concurrency" -> tuner.concurrency(number.intValueExact());
                case "seed" -> tuner.seed(number.longValueExact());
                case "repeats" -> tuner.repeats(number.intValueExact());
                case "goal" -> tuner.goal(number.doubleValue());
                case "patience" -> tuner.patience(number.intValueExact());
                case "workers" -> tuner.workers(number.intValueExact());
                case GIVE_UP -> tuner.giveUpAfter(number.intValueExact());
                default -> tuner.retry(Retry.times(number.intValueExact()));
            };
        } catch (ArithmeticException unfit) {
            throw new IllegalArgumentException(
                    key + " is " + given + ", which is too large or not a whole number", unfit);
        }
    }
}
