package io.mobula.workflow;

import io.mobula.api.Fn;
import io.mobula.api.Priority;
import io.mobula.run.asset.AssetRecipe;
import io.mobula.run.asset.Place;
import io.mobula.run.asset.ProducerFacts;
import io.mobula.run.asset.StoredSlice;
import io.mobula.run.exec.AssetPlaces;
import io.mobula.run.exec.Blocks;
import io.mobula.run.exec.Policy;
import io.mobula.run.exec.Scope;
import io.mobula.run.exec.TaskOptions;
import io.mobula.run.log.CodeKey;
import io.mobula.run.log.FileStep;
import io.mobula.run.log.ProjectDigests;
import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import io.mobula.workflow.graph.Approvals;
import io.mobula.workflow.graph.SlicePlan;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The user's function with options for the whole run. It is stored in place of the function, so that a workflow without
 * options keeps its stored form.
 *
 * <p>A new option is a component with {@link io.mobula.api.spi.AddedField}. The two nested records are the stored form of
 * the catalog and the choice after a failure (ADR 101).
 */
record RunOptions(
        Serializable function,
        @Nullable Pool pool,
        @Nullable Fn<?, String> poolKey,
        @Nullable Integer slotsPerKey,
        @Nullable Priority priority)
        implements Serializable {
    /** Stands for the function if the run has this choice. */
    record WithAfterFailure(Serializable function, AfterFailure choice) implements Serializable {}

    /** Stands for the function, or for its {@link WithAfterFailure}, if the workflow has a catalog. */
    record WithCatalog(Serializable function, Catalog catalog) implements Serializable {}

    /** The options of a function as a workflow stores it. */
    static RunOptions of(Serializable stored) {
        return stored instanceof RunOptions options ? options : new RunOptions(stored, null, null, null, null);
    }

    Serializable userFunction() {
        return withinCatalog() instanceof WithAfterFailure wrapped ? wrapped.function : withinCatalog();
    }

    private Serializable withinCatalog() {
        return function instanceof WithCatalog wrapped ? wrapped.function : function;
    }

    private Optional<Catalog> catalog() {
        return function instanceof WithCatalog wrapped ? Optional.of(wrapped.catalog) : Optional.empty();
    }

    RunOptions withCatalog(Catalog other) {
        return new RunOptions(new WithCatalog(withinCatalog(), other), pool, poolKey, slotsPerKey, priority);
    }

    RunOptions withAfterFailure(AfterFailure choice) {
        var changed =
                new RunOptions(new WithAfterFailure(userFunction(), choice), pool, poolKey, slotsPerKey, priority);
        return catalog().map(changed::withCatalog).orElse(changed);
    }

    RunOptions withPool(Pool other) {
        return new RunOptions(function, other, poolKey, null, priority);
    }

    RunOptions withPoolKey(Fn<?, String> key) {
        return new RunOptions(function, pool, key, slotsPerKey, priority);
    }

    RunOptions withSlotsPerKey(int count) {
        return new RunOptions(function, pool, poolKey, count, priority);
    }

    RunOptions withPriority(Priority other) {
        return new RunOptions(function, pool, poolKey, slotsPerKey, other);
    }

    WorkflowProgram around(WorkflowProgram steps) {
        Policy policy = pool == null ? Policy.NONE : Policy.NONE.withPool(pool.limit());
        if (slotsPerKey != null) policy = policy.withSlotsPerKey(slotsPerKey);
        if (priority != null) policy = policy.with(TaskOptions.of(priority));
        if (withinCatalog() instanceof WithAfterFailure wrapped) policy = policy.with(wrapped.choice.option());
        return new Program(steps, policy, Optional.ofNullable(poolKey), catalog());
    }

    /** Executes the steps of a workflow with the options. */
    record Program(WorkflowProgram steps, Policy policy, Optional<Fn<?, String>> poolKey, Optional<Catalog> catalog)
            implements WorkflowProgram {
        /** Gives the place of each asset. Empty without a catalog. */
        Optional<Function<String, Place>> places() {
            return catalog.map(present -> present::place);
        }

        @Override
        public Optional<Approvals.Result> approval() {
            return steps.approval();
        }

        @Override
        public Value run(Scope scope, Value input) {
            return run(scope, input, () -> {});
        }

        @Override
        public Value run(Scope scope, Value input, Runnable onRefusal) {
            Policy all = poolKey.map(key -> policy.with(keyOption(key, scope, input)))
                    .orElse(policy);
            catalog.ifPresent(given -> AssetPlaces.keepEnvironment(scope, given.environment()));
            Scope own = catalog.map(given -> scope.withCatalog(
                            new RunCatalog(given, scope.values().storage())))
                    .orElse(scope);
            return Blocks.workflow(own, all, inner -> steps.run(inner, input, onRefusal));
        }

        private static <I extends @Nullable Object> TaskOptions keyOption(Fn<I, String> key, Scope scope, Value input) {
            return CodeScope.call(scope, () -> TaskOptions.ofPoolKey(key.apply(CodeScope.<I>load(scope, input))));
        }

        @Override
        public Fingerprint fingerprint() {
            Fingerprint plain = steps.fingerprint().with("policies of the run", false, policy);
            Fingerprint all = catalog.map(given -> plain.with("catalog", true, given.facts()))
                    .orElse(plain);
            return poolKey.map(key -> all.with("pool key of the run", true, key))
                    .orElse(all);
        }

        @Override
        public List<Signal<?>> signals() {
            return steps.signals();
        }

        @Override
        public SlicePlan plan(StoredSlice slice) {
            return steps.plan(slice);
        }

        @Override
        public Map<String, FileStep> fileSteps() {
            return steps.fileSteps();
        }

        @Override
        public Graph graph() {
            return steps.graph();
        }

        @Override
        public Map<CodeKey, String> assetCode() {
            return catalog.map(given -> RunCatalog.assetCode(given, steps)).orElseGet(steps::assetCode);
        }

        @Override
        public Map<String, List<AssetRecipe>> lastOutputs() {
            return steps.lastOutputs();
        }

        @Override
        public List<AssetRecipe> recipes() {
            return steps.recipes();
        }

        @Override
        public Map<String, List<ProducerFacts>> producers(Values values) {
            return steps.producers(values);
        }

        @Override
        public ProjectDigests projectDigests() {
            return steps.projectDigests();
        }
    }
}
