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
 * @param isInGraphWithReuse whether one of the graphs has cached steps or assets, which may depend on any step's files
 */
public record ProducerScope(
        Optional<Function<String, ProducerFacts>> own,
        BiFunction<String, ProducerFacts, ProducerFacts> outer,
        boolean isResultUnused,
        String workflow,
        Set<String> before,
        boolean isInGraphWithReuse) {
    static final ProducerScope NONE =
            new ProducerScope(Optional.empty(), (_, facts) -> facts, false, "", Set.of(), false);

    /** The scope of a graph that has cached steps or assets. */
    public static Scope ofGraphWithReuse(Scope scope) {
        ProducerScope old = scope.producer;
        return new ProducerScope(old.own, old.outer, old.isResultUnused, old.workflow, old.before, true).in(scope);
    }

    /**
     * The scope of a producing step of a graph.
     *
     * @param earlier by their paths in the graph
     */
    public static Scope ofStep(
            Scope scope, Function<String, ProducerFacts> facts, Set<String> earlier, boolean isResultUnused) {
        ProducerScope old = scope.producer;
        return new ProducerScope(Optional.of(facts), old.outer, isResultUnused, old.workflow, old.with(earlier), true)
                .in(scope);
    }

    /** The scope of an inner workflow, to whose assets the graph around it adds its own facts. */
    public static Scope ofWorkflow(
            Scope scope, BiFunction<String, ProducerFacts, ProducerFacts> around, Set<String> earlier) {
        ProducerScope old = scope.producer;
        return new ProducerScope(
                        Optional.empty(),
                        (asset, facts) -> old.outer.apply(asset, around.apply(asset, facts)),
                        false,
                        StepPaths.label(scope.path()),
                        old.with(earlier),
                        true)
                .in(scope);
    }

    private Scope in(Scope scope) {
        Scope copy = scope.at(scope.path());
        copy.producer = this;
        return copy;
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
