package io.mobula.workflow;

import io.mobula.run.asset.AssetRecipe;
import io.mobula.run.asset.ProducerFacts;
import io.mobula.run.asset.StoredSlice;
import io.mobula.run.exec.ProducerScope;
import io.mobula.run.exec.Scope;
import io.mobula.run.log.CodeKey;
import io.mobula.run.log.FileStep;
import io.mobula.run.log.ProjectDigests;
import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import io.mobula.run.partition.StoredPartition;
import io.mobula.workflow.graph.Approvals;
import io.mobula.workflow.graph.AssetFlow;
import io.mobula.workflow.graph.GraphExecution;
import io.mobula.workflow.graph.NodeEnd;
import io.mobula.workflow.graph.SliceGraph;
import io.mobula.workflow.graph.SlicePlan;
import io.mobula.workflow.graph.Subgraph;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Executes a wired graph. If the step that gives its result is skipped, the result is null. */
record GraphProgram(
        Subgraph root,
        Graph graph,
        AssetFlow assets,
        SliceGraph links,
        GraphFacts facts,
        GraphProducers producing,
        List<Signal<?>> signals,
        Map<String, FileStep> fileSteps,
        Optional<Approvals.Result> approval)
        implements WorkflowProgram {
    @Override
    public Fingerprint fingerprint() {
        return facts.fingerprint();
    }

    @Override
    public Map<CodeKey, String> assetCode() {
        return assets.code();
    }

    @Override
    public SlicePlan plan(StoredSlice slice) {
        return new SlicePlan(slice, links, root, assets);
    }

    @Override
    public Map<String, List<AssetRecipe>> lastOutputs() {
        return assets.lastOutputs();
    }

    @Override
    public List<AssetRecipe> recipes() {
        return assets.recipes();
    }

    @Override
    public Map<String, List<ProducerFacts>> producers(Values values) {
        return producing.byAsset(values);
    }

    @Override
    public ProjectDigests projectDigests() {
        return facts.projectDigests();
    }

    @Override
    public Value run(Scope scope, Value input) {
        return run(scope, input, () -> {});
    }

    @Override
    public Value run(Scope scope, Value input, Runnable onRefusal) {
        Scope own = partitioned(facts.mayReuseWork() ? ProducerScope.ofGraphWithReuse(scope) : scope);
        applySlice(own);
        return GraphExecution.run(own, root, GraphProgram::noOuterNode, List.of(input), onRefusal)
                .orElse(Value.NOTHING);
    }

    private Scope partitioned(Scope scope) {
        if (assets.partitions(Optional.empty()).isEmpty()) return scope;
        var refreshed = Optional.ofNullable(scope.cause().details().get(StoredPartition.ASSET_DETAIL));
        return assets.partitions(refreshed).map(scope::partitionedBy).orElse(scope);
    }

    private static NodeEnd noOuterNode(String id) {
        throw new IllegalStateException("The graph has no node " + id);
    }
}
