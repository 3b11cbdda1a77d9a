package io.mobula.tune.state;

import io.mobula.run.progress.RecordFields;
import io.mobula.tune.Domain;
import io.mobula.tune.Scheduler;
import io.mobula.tune.Search;
import io.mobula.tune.core.Pruning;
import io.mobula.tune.setup.Options;
import io.mobula.tune.setup.Sampler;
import java.lang.reflect.Array;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes the options that must stay the same when a sweep is resumed. The texts are stored and compared, so their
 * form never changes. The metric is not among them: {@link SweepHistory} checks it against the saved scores.
 */
public final class SweepDefinition {
    static final String SPACE = "search space";
    static final String REPEATS = "repeats";

    private SweepDefinition() {}

    /** The text of each option, by the option's name in messages. */
    public static Map<String, String> of(Options<?, ?> options) {
        Map<String, String> texts = new LinkedHashMap<>();
        texts.put(SPACE, options.access.text(options.space));
        texts.put("objective", options.objective.maximizes() ? "maximize" : "minimize");
        texts.put("seed", Long.toString(options.seed));
        texts.put(
                "search",
                switch (options.search) {
                    case Search.Random _ -> "random";
                    case Search.Grid _ -> "grid";
                    case Search.QuasiRandom _ -> "quasiRandom";
                    case Sampler.Source sampler -> sampler.description();
                    default -> settings(options.search);
                });
        texts.put(
                "scheduler",
                switch (options.scheduler) {
                    case Scheduler.Fifo _ -> "fifo";
                    case Scheduler.Asha(Pruning.Halving(int max, int grace, int reduction, Pruning.Pace pace)) ->
                        "asha" + values(Stream.of(max, grace, reduction))
                                + (pace == Pruning.Pace.LOCKSTEP
                                        ? ""
                                        : "." + pace.name().toLowerCase(Locale.ROOT) + "()");
                    case Scheduler.MedianStopping(Pruning.Median(int grace, int minTrials)) ->
                        "medianStopping" + values(Stream.of(grace, minTrials));
                    default -> settings(options.scheduler);
                });
        if (options.repeats > 1) texts.put(REPEATS, Integer.toString(options.repeats));
        return texts;
    }

    /** The options that end a sweep before its last trial. They may differ from start to start. */
    static String limits(Options<?, ?> options) {
        return values(Stream.of(
                options.goal.isPresent() ? options.goal.getAsDouble() : null,
                options.patience.isPresent() ? options.patience.getAsInt() : null,
                options.budget.orElse(null),
                options.reports.isPresent() ? options.reports.getAsLong() : null));
    }

    /** A text such as {@code hyperBand(27, 1, 3)}. Lambdas and anonymous classes have no stable name. */
    private static String settings(Object rule) {
        Class<?> type = rule.getClass();
        if (type.isHidden() || type.isAnonymousClass()) return "?";
        String text = rule instanceof Record || rule instanceof Enum ? value(rule) : type.getSimpleName();
        return Character.toLowerCase(text.charAt(0)) + text.substring(1);
    }

    public static String domain(Domain<?> domain) {
        return switch (domain) {
            case Domain.Real real ->
                (real.scale() == Domain.Scale.LOG ? "logUniform" : "uniform")
                        + values(Stream.of(real.min(), real.max()))
                        + points(real.points());
            case Domain.Steps steps -> "range" + values(Stream.of(steps.min(), steps.max(), steps.step()));
            case Domain.LogWhole whole ->
                "logRange" + values(Stream.of(whole.min(), whole.max())) + points(whole.points());
            case Domain.Values<?> choice -> "choice" + values(choice.values().stream());
        };
    }

    private static String points(OptionalInt points) {
        return points.isPresent() ? ".points(" + points.getAsInt() + ")" : "";
    }

    public static String values(Stream<?> values) {
        return values.map(SweepDefinition::value).collect(Collectors.joining(", ", "(", ")"));
    }

    /** A value whose text may differ from JVM to JVM, such as a lambda or a set, is written as a question mark. */
    public static String value(@Nullable Object value) {
        return switch (value) {
            case null -> "null";
            case Enum<?> constant -> constant.name();
            case Number _, String _, Boolean _, Character _, Duration _ -> value.toString();
            case Record record -> record.getClass().getSimpleName() + values(RecordFields.of(record).values().stream());
            case List<?> list -> values(list.stream());
            default ->
                value.getClass().isArray()
                        ? values(IntStream.range(0, Array.getLength(value)).mapToObj(i -> Array.get(value, i)))
                        : "?";
        };
    }
}
