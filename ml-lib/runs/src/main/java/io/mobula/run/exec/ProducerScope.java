package io.mobula.run.exec;

import io.mobula.run.asset.ProducerFacts;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The knowledge of the graphs around a scope about the step that produces assets there.
 *
 * @param own gives the facts of an asset within the innermost graph; empty outside its producing steps
 * @param outer adds to the facts of an asset those of the graphs around the innermost one
 * @param isResultUnused whether the step's result reaches no other asset, so that it cannot be the data
 */
record ProducerScope(
        Optional<Function<String, ProducerFacts>> own,
        BiFunction<String, ProducerFacts, ProducerFacts> outer,
        boolean isResultUnused) {
    static final ProducerScope NONE = new ProducerScope(Optional.empty(), (_, facts) -> facts, false);

    ProducerScope inWorkflow(BiFunction<String, ProducerFacts, ProducerFacts> around) {
        return new ProducerScope(
                Optional.empty(), (asset, facts) -> outer.apply(asset, around.apply(asset, facts)), false);
    }

    /** Whether the graph shows that the step's result reaches another asset. */
    boolean hasReadResult() {
        return own.isPresent() && !isResultUnused;
    }

    Optional<ProducerFacts> facts(String asset) {
        return own.map(step -> outer.apply(asset, step.apply(asset)));
    }
}
