package io.mobula.workflow.file;

import io.mobula.api.Retry;
import io.mobula.api.Task;
import io.mobula.api.resource.Resources;
import io.mobula.workflow.GraphPolicies;
import io.mobula.workflow.GraphTask;
import io.mobula.workflow.Join;
import io.mobula.workflow.Out;
import io.mobula.workflow.Policies;
import io.mobula.workflow.file.body.Condition;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.reading.VisibleNames;
import io.mobula.workflow.file.spi.TaskPlan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The options of a step of a file.
 *
 * @param policies by their keys in the file
 */
record StepOptions(String name, Start start, Map<String, PolicyReader.Change> policies, AssetOptions assets) {
    /**
     * Says when the step runs.
     *
     * @param after names such as {@code steps.load}
     */
    record Start(List<String> after, Join join, Optional<Expression> when) {
        static final Start AT_ONCE = new Start(List.of(), Join.ALL_SUCCEEDED, Optional.empty());
    }

    /** These options, with further policies for the keys that they do not set. */
    StepOptions orElse(Map<String, PolicyReader.Change> defaults) {
        var all = new TreeMap<>(defaults);
        all.putAll(policies);
        return new StepOptions(name, start, all, assets);
    }

    /** The options of a step that only waits for its workers. It must not hold the resources that they need. */
    StepOptions leadingWorkers(Retry usual) {
        var all = new TreeMap<>(policies);
        TaskPlan.RESOURCE_KEYS.forEach(all::remove);
        all.put("cpus", PolicyReader.set(Resources.cpus(0), Policies::resources));
        all.putIfAbsent("retry", PolicyReader.set(usual, Policies::retry));
        return new StepOptions(name, start, all, assets);
    }

    StepOptions reading(List<String> moreAssets) {
        return new StepOptions(name, start, policies, assets.reading(moreAssets));
    }

    /** The names for the work of this step, which know of its cache. */
    VisibleNames namesWithin(VisibleNames outer) {
        PolicyReader.Change cache = policies.get("cache");
        return cache == null ? outer : cache.equals(PolicyReader.NO_CACHE) ? outer.withoutCache() : outer.withCache();
    }

    GraphTask task(Outs outs) {
        return apply(outs.w().task(name), outs);
    }

    Out<?> run(Outs outs, Task<?> body) {
        return assets.run(task(outs), body);
    }

    @SuppressWarnings("unchecked") // each change returns the class that it gets
    <S extends GraphPolicies<S>> S apply(S plain, Outs outs) {
        GraphPolicies<?> step = plain.join(start.join)
                .after(outs.awaited().toArray(Out<?>[]::new))
                .after(start.after.stream().map(outs::get).toArray(Out<?>[]::new));
        if (start.when.isPresent())
            step = step.when(new Condition(start.when.get(), outs.capture(List.of(start.when.get()))));
        for (PolicyReader.Change policy : policies.values()) step = policy.apply(step, outs);
        return (S) step;
    }
}
