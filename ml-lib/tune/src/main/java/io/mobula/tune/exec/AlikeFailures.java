package io.mobula.tune.exec;

import io.mobula.tune.Search;
import io.mobula.tune.core.SweepState;
import io.mobula.tune.core.Trials;
import io.mobula.tune.search.Bohb;
import io.mobula.tune.search.CmaEs;
import io.mobula.tune.search.GaussianProcess;
import io.mobula.tune.search.Tpe;
import io.mobula.tune.setup.ForeignFailure;
import io.mobula.tune.setup.Options;
import io.mobula.tune.setup.Sampler;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides whether a sweep gives up, because its first trials have all thrown the same exception. Only for the thread of
 * the sweep.
 *
 * <p>The first trials count by their numbers, and not by the time of their ends. Invalid configurations often fail at
 * once, while valid ones take long.
 */
final class AlikeFailures {
    private static final int AFTER_MISTAKE = 10;

    /** A program may throw any other exception to refuse a configuration, so that takes more evidence. */
    private static final int MIN_AFTER_OTHER = 20;

    private static final int PLANNED_PER_FAILURE = 10;
    private static final int MAX_CAUSES = 8;

    private final Options<?, ?> options;
    private final SearchDriver<?, ?> search;
    private final BitSet failed = new BitSet();
    private List<String> signature = List.of();
    private boolean isMistake;

    AlikeFailures(Options<?, ?> options, SearchDriver<?, ?> search) {
        this.options = options;
        this.search = search;
    }

    /** Notes a trial that has failed with an exception, and has no attempt left. */
    void add(int trial, Throwable thrown) {
        if (signature.isEmpty()) {
            signature = signatureOf(thrown);
            isMistake = thrown instanceof ForeignFailure foreign
                    ? foreign.isMistakeInCode()
                    : thrown instanceof NullPointerException || thrown instanceof ClassCastException;
        }
        if (signature.equals(signatureOf(thrown))) failed.set(trial);
    }

    /** The number of first trials that have failed alike, if the sweep should give up now. */
    Optional<Integer> reasonToGiveUp(SweepState state) {
        int first = failed.nextClearBit(0);
        if (first == 0 || options.isAsked || state.finished().isPresent()) return Optional.empty();
        if (first / options.repeats < needed(state)) return Optional.empty();
        if (failed.cardinality() < state.tally().ended()) return Optional.empty();
        // A running trial with more reports than the failed ones has passed the place of their failure.
        return mostReports(state.trials(), state.nextFresh()) > mostReports(state.trials(), first)
                ? Optional.empty()
                : Optional.of(first);
    }

    /** The number of configurations that must fail. */
    private int needed(SweepState state) {
        if (options.giveUpAfter.isPresent()) return options.giveUpAfter.getAsInt();
        if (isMistake) return AFTER_MISTAKE;
        if (!drawsFromWholeSpace(options.search) || search.triesAllPoints()) return Options.NEVER;
        return options.known.size()
                + Math.max(MIN_AFTER_OTHER, state.planned() / options.repeats / PLANNED_PER_FAILURE);
    }

    /** The first points of a grid, or of a user's own search, may all lie in one corner of the space. */
    private static boolean drawsFromWholeSpace(Search search) {
        return switch (search) {
            case Search.Random _, Search.QuasiRandom _, Tpe _, GaussianProcess _, CmaEs _, Bohb _, Sampler.Source _ ->
                true;
            default -> false;
        };
    }

    private static int mostReports(Trials trials, int count) {
        return IntStream.range(0, count)
                .map(trial -> trials.get(trial).scores().size())
                .max()
                .orElse(0);
    }

    /** The class, the text and the place of an exception and of its causes. */
    private static List<String> signatureOf(Throwable thrown) {
        if (thrown instanceof ForeignFailure foreign) return List.of(foreign.signature());
        var parts = new ArrayList<String>();
        for (Throwable one : Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .toList()) {
            parts.add(one.toString());
            Arrays.stream(one.getStackTrace())
                    .filter(frame -> !frame.getClassName().startsWith("java."))
                    .findFirst()
                    .ifPresent(frame -> parts.add(frame.getClassName() + ":" + frame.getLineNumber()));
        }
        return parts;
    }
}
