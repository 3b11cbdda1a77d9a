package io.mobula.tune.setup;

import io.mobula.api.Fn;
import io.mobula.api.Retry;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.rule.RetryRule;
import io.mobula.tune.Display;
import io.mobula.tune.Observation;
import io.mobula.tune.Scheduler;
import io.mobula.tune.Search;
import io.mobula.tune.SearchSpace;
import io.mobula.tune.SweepEvent;
import io.mobula.tune.TrialStatus;
import io.mobula.tune.Tuner;
import io.mobula.tune.core.Limits;
import io.mobula.tune.core.SweepRules;
import io.mobula.tune.rank.Scorer;
import io.mobula.tune.rank.TrialRanking;
import io.mobula.tune.schedule.SchedulerPolicy;
import io.mobula.workflow.IfChanged;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The options of a {@link Tuner}. Only {@link #with} changes them, and only in a new copy, so that tuners stay immutable. */
public final class Options<C, M> implements Cloneable {
    public static final int MAX_TRIALS = 1_000_000;

    /** The value of {@link #giveUpAfter} that no sweep reaches. */
    public static final int NEVER = Integer.MAX_VALUE;

    /** The largest number of trials that keep their task, and so a thread, while they wait at a rung. */
    private static final int MAX_HELD = 64;

    /** Longer times are cut to 100 years, so that sums of nanoseconds fit into a {@code long}. */
    private static final Duration LONGEST = Duration.ofDays(36_500);

    public final SearchSpace<C> space;
    public final Scorer<M> objective;
    public final SweepAccess access;
    public OptionalInt trials = OptionalInt.empty();
    public OptionalInt concurrency = OptionalInt.empty();
    public Search search = Search.random();
    public Scheduler scheduler = Scheduler.fifo();
    public Resources resources = Resources.cpus(1);
    public Retry retry = Retry.none();
    public int maxRetries = 3;
    public Optional<Duration> budget = Optional.empty();
    public OptionalLong reports = OptionalLong.empty();
    public Optional<Duration> trialTimeout = Optional.empty();
    public int keepCheckpoints = 1;
    public long seed;
    public List<Consumer<? super SweepEvent<C, M>>> listeners = List.of();
    public Display display = Display.AUTO;
    public boolean resume;
    public boolean detached;
    public boolean retryFailed;
    public boolean resumesEarlier;
    public IfChanged ifChanged = IfChanged.STOP;
    public List<Scorer<M>> furtherObjectives = List.of();
    public List<Fn<C, Boolean>> constraints = List.of();
    public boolean distinct;
    public List<C> known = List.of();
    /** The results of earlier sweeps, scored by this sweep's objectives. */
    public List<Observation<C>> earlier = List.of();

    public int repeats = 1;
    public OptionalDouble goal = OptionalDouble.empty();
    public OptionalInt patience = OptionalInt.empty();
    public OptionalInt giveUpAfter = OptionalInt.empty();
    public int workers = 1;

    /** Whether the sweep has no trainable, so that programs ask for its trials. */
    public boolean isAsked;

    public Options(SearchSpace<C> space, Scorer<M> objective, SweepAccess access) {
        this.access = access;
        this.space = space;
        this.objective = objective;
    }

    public Options<C, M> with(Consumer<Options<C, M>> change) {
        try {
            @SuppressWarnings("unchecked") // a clone has the type of its original
            var copy = (Options<C, M>) clone();
            change.accept(copy);
            return copy;
        } catch (CloneNotSupportedException impossible) {
            throw new AssertionError(impossible);
        }
    }

    public static <T> List<T> concat(List<T> first, List<? extends T> second) {
        return Stream.<T>concat(first.stream(), second.stream()).toList();
    }

    public TrialRanking<M> ranking() {
        return new TrialRanking<>(concat(List.of(objective), furtherObjectives), repeats);
    }

    /** Throws {@code IllegalArgumentException} if options contradict each other. */
    public void check() {
        scheduler.check(space);
        if (space.isOpen()) checkOpenSpace();
        else
            refuse(
                    search instanceof Sampler.Source,
                    "with a space of its own",
                    "a sampler, which needs trials that suggest their parameters");
        if (isAsked) checkAsked();
        if (repeats > 1 && !(scheduler instanceof Scheduler.Fifo))
            throw new IllegalArgumentException(
                    "A sweep with repeats(…) cannot have a scheduler, because a mean needs all of its trials complete. Remove one of the two options");
        for (C config : known)
            if (!allows(config))
                throw new IllegalArgumentException(
                        "startWith(…) has " + config + ", which breaks a constraint of where(…). Remove it");
    }

    private void checkOpenSpace() {
        String sweep = "whose trials suggest their parameters";
        boolean hasSampler = search instanceof Sampler.Source;
        refuse(
                !hasSampler && !search.equals(Search.random()) && !search.equals(Search.tpe()),
                sweep,
                "a search other than random or tpe");
        refuse(hasSampler && seed != 0, "with a sampler", "a seed beside that of the sampler");
        refuse(repeats > 1, sweep, "repeats");
        refuse(distinct || !constraints.isEmpty(), sweep, "distinct() or where(…)");
        refuse(!known.isEmpty() || !earlier.isEmpty(), sweep, "startWith(…) or learnFrom(…)");
    }

    private void checkAsked() {
        String sweep = "for ask and tell";
        refuse(
                !(scheduler instanceof Scheduler.Fifo || scheduler instanceof Scheduler.MedianStopping),
                sweep,
                "a scheduler other than median stopping, because its trials cannot be paused");
        refuse(repeats > 1, sweep, "repeats");
        refuse(concurrency.isPresent(), sweep, "a concurrency");
        refuse(retry.times() > 0 || retryFailed, sweep, "retries");
        refuse(giveUpAfter.orElse(NEVER) != NEVER, sweep, "giveUpAfter(…)");
        refuse(workers > 1 || !resources.equals(Resources.cpus(1)), sweep, "workers or resources");
    }

    private static void refuse(boolean isSet, String sweep, String option) {
        if (isSet)
            throw new IllegalArgumentException("A sweep " + sweep + " cannot have " + option + ". Remove that option");
    }

    /** Whether a trial's last report gives its value. In an open space, a trial that was ended early has none. */
    public boolean hasValue(TrialStatus status) {
        return !space.isOpen() || (status != TrialStatus.STOPPED && status != TrialStatus.CANCELLED);
    }

    public boolean allows(C config) {
        try {
            for (Fn<C, Boolean> constraint : constraints) if (!constraint.apply(config)) return false;
            return true;
        } catch (Exception e) {
            throw new IllegalArgumentException("A constraint of where(…) failed for " + config + ": " + e, e);
        }
    }

    /** Whether configurations are chosen one by one when there is room for them, and not all at the start. */
    public boolean choosesOnDemand() {
        return space.isOpen() || search.isAdaptive() || goal.isPresent() || patience.isPresent();
    }

    /** Whether a {@linkplain Sampler#points sampler} may set the number of trials while the sweep runs. */
    public boolean samplerSetsTrials() {
        return trials.isEmpty() && search instanceof Sampler.Source;
    }

    /** Whether {@link Search#configs} has the configurations of all trials. */
    public boolean configsFollowFromSeed() {
        boolean fixed = search instanceof Search.Random
                || search instanceof Search.Grid
                || search instanceof Search.QuasiRandom;
        return fixed
                && !space.isOpen()
                && constraints.isEmpty()
                && !distinct
                && known.isEmpty()
                && earlier.isEmpty()
                && repeats == 1;
    }

    public SweepRules rules(Proposals<C, M> proposals, int concurrency) {
        Limits limits =
                new Limits(nanos(budget), reports, nanos(trialTimeout), maxRetries, waitsLendAll() ? MAX_HELD : 0);
        var policy = new SchedulerPolicy<>(scheduler, space, seed, proposals::config, this::allows);
        return new SweepRules(proposals.total(), concurrency, policy, RetryRule.of(retry), limits);
    }

    /** Whether a waiting task releases all of its resources. It only releases CPUs: if it kept other resources, trials that need them could never start, and it would wait forever. */
    private boolean waitsLendAll() {
        return workers == 1
                && resources.withoutSelectors().amounts().entrySet().stream()
                        .allMatch(entry -> entry.getKey().equals(Resources.CPU) || entry.getValue() == 0);
    }

    private static OptionalLong nanos(Optional<Duration> time) {
        return time.isPresent() ? OptionalLong.of(nanos(time.get())) : OptionalLong.empty();
    }

    private static long nanos(Duration time) {
        return (time.compareTo(LONGEST) < 0 ? time : LONGEST).toNanos();
    }
}
