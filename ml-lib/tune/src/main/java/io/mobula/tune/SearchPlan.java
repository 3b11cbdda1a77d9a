package io.mobula.tune;

import io.mobula.api.Fn;
import io.mobula.api.Mobula;
import io.mobula.api.spi.AddedField;
import io.mobula.tune.setup.Options;
import io.mobula.tune.setup.SweepSetup;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** A {@link SweepPlan} with the options that guide the search. Runs store this record, so its name and components stay. */
record SearchPlan<C, M>(
        SweepPlan<C, M> sweep,
        List<Objective<M>> furtherObjectives,
        List<Fn<C, Boolean>> constraints,
        boolean distinct,
        List<C> known,
        List<Observation<C>> earlier,
        int repeats,
        OptionalDouble goal,
        OptionalInt patience,
        @AddedField int furtherWorkers,
        @AddedField @Nullable Integer giveUpAfter,
        @AddedField boolean samplerSetsTrials) {
    /** @param trials the number of trials, including repeats */
    static <C, M> SearchPlan<C, M> of(SweepSetup<C, M> setup, int trials) {
        Options<C, M> o = setup.options();
        return new SearchPlan<>(
                SweepPlan.of(setup, trials / o.repeats),
                o.furtherObjectives.stream().map(Objective::of).toList(),
                o.constraints,
                o.distinct,
                o.known,
                o.earlier,
                o.repeats,
                o.goal,
                o.patience,
                o.workers - 1,
                o.giveUpAfter.isPresent() ? o.giveUpAfter.getAsInt() : null,
                o.samplerSetsTrials());
    }

    SweepSetup<C, M> setup(Mobula mobula, String name) {
        Options<C, M> options = sweep.setup(mobula, name).options().with(o -> {
            o.furtherObjectives = List.copyOf(furtherObjectives);
            o.constraints = constraints;
            o.distinct = distinct;
            o.known = known;
            o.earlier = earlier;
            o.repeats = repeats;
            o.goal = goal;
            o.patience = patience;
            o.workers = 1 + furtherWorkers;
            if (giveUpAfter != null) o.giveUpAfter = OptionalInt.of(giveUpAfter);
            if (samplerSetsTrials) o.trials = OptionalInt.empty();
        });
        return new SweepSetup<>(mobula, name, sweep.trainable(), options);
    }
}
