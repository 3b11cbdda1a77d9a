package io.mobula.run.exec;

import io.mobula.run.asset.ProducerFacts;
import io.mobula.run.log.StepPaths;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The knowledge of the graphs around a scope about the step that produces assets there.
 *
 * @param own gives the facts of an asset within the innermost graph; empty outside its producing steps
 * @param outer adds to the facts of an asset those of the graphs around the innermost one
 * @param isResultUnused whether the step's result reaches no other asset, so that it cannot be the data
 * @param workflow the path of the inner workflow around the scope, without numbers; empty in the run's own
 * @param before the steps without assets before the producing step, by their paths in the run
 */
record ProducerScope(
        Optional<Function<String, ProducerFacts>> own,
        BiFunction<String, ProducerFacts, ProducerFacts> outer,
        boolean isResultUnused,
        String workflow,
        Set<String> before) {
    static final ProducerScope NONE = new ProducerScope(Optional.empty(), (_, facts) -> facts, false, "", Set.of());

    /** @param earlier by their paths in the graph */
    ProducerScope producing(Function<String, ProducerFacts> facts, Set<String> earlier, boolean isUnused) {
        return new ProducerScope(Optional.of(facts), outer, isUnused, workflow, with(earlier));
    }

    ProducerScope inWorkflow(
            String path, BiFunction<String, ProducerFacts, ProducerFacts> around, Set<String> earlier) {
        return new ProducerScope(
                Optional.empty(),
                (asset, facts) -> outer.apply(asset, around.apply(asset, facts)),
                false,
                path,
                with(earlier));
    }

    private Set<String> with(Set<String> earlier) {
        return Stream.concat(before.stream(), earlier.stream().map(step -> StepPaths.child(workflow, step)))
                .collect(Collectors.toSet());
    }

    /** Whether the graph shows that the step's result reaches another asset. */
    boolean hasReadResult() {
        return own.isPresent() && !isResultUnused;
    }

    Optional<ProducerFacts> facts(String asset) {
        return own.map(step -> outer.apply(asset, step.apply(asset)));
    }
}
