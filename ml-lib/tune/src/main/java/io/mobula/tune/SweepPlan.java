package io.mobula.tune;

import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.resource.Resources;
import io.mobula.tune.setup.Options;
import io.mobula.tune.setup.SweepSetup;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** The code and options of a detached sweep. Runs store this record, so its name and components stay. */
record SweepPlan<C, M>(
        Trainable<C, M> trainable,
        Class<C> type,
        Map<SearchSpace.Part, Domain<?>> domains,
        Objective<M> objective,
        int trials,
        OptionalInt concurrency,
        Search search,
        Scheduler scheduler,
        Resources resources,
        Retry retry,
        int maxRetries,
        Optional<Duration> budget,
        OptionalLong reports,
        Optional<Duration> trialTimeout,
        int keepCheckpoints,
        long seed) {
    /** @param trials the number of configurations */
    static <C, M> SweepPlan<C, M> of(SweepSetup<C, M> setup, int trials) {
        Options<C, M> o = setup.options();
        return new SweepPlan<>(
                setup.trainable(),
                o.space.type(),
                o.space.given(),
                Objective.of(o.objective),
                trials,
                o.concurrency,
                o.search,
                o.scheduler,
                o.resources,
                o.retry,
                o.maxRetries,
                o.budget,
                o.reports,
                o.trialTimeout,
                o.keepCheckpoints,
                o.seed);
    }

    SweepSetup<C, M> setup(Mobula mobula, String name) {
        return new SweepSetup<>(
                mobula,
                name,
                trainable,
                new Options<>(new SearchSpace<>(type, domains), objective, PackageAccess.INSTANCE).with(o -> {
                    o.trials = OptionalInt.of(trials);
                    o.concurrency = concurrency;
                    o.search = search;
                    o.scheduler = scheduler;
                    o.resources = resources;
                    o.retry = retry;
                    o.maxRetries = maxRetries;
                    o.budget = budget;
                    o.reports = reports;
                    o.trialTimeout = trialTimeout;
                    o.keepCheckpoints = keepCheckpoints;
                    o.seed = seed;
                    o.isAsked = trainable instanceof NoTrainable;
                }));
    }
}
