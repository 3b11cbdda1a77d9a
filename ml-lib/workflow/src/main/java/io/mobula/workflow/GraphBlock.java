package io.mobula.workflow;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.run.exec.Blocks;
import io.mobula.run.log.StepPaths;
import io.mobula.workflow.graph.NodeOptions;
import io.mobula.workflow.graph.Subgraph;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Policies and handlers for several steps of a graph together. */
public final class GraphBlock extends GraphPolicies<GraphBlock> {
    /** @param readsEnd whether the steps take the {@link BlockEnd} as their parameter */
    record Finally(Supplier<Out<?>> steps, boolean readsEnd) {}

    private final Optional<Function<Out<FailedStep>, Out<?>>> onFailure;
    private final Optional<Finally> andFinally;

    GraphBlock(
            NodeOptions options, Optional<Function<Out<FailedStep>, Out<?>>> onFailure, Optional<Finally> andFinally) {
        super(options);
        this.onFailure = onFailure;
        this.andFinally = andFinally;
    }

    @Override
    GraphBlock with(NodeOptions changed) {
        return new GraphBlock(changed, onFailure, andFinally);
    }

    /** Says what the other steps do once the block is certain to fail. */
    public GraphBlock afterFailure(AfterFailure choice) {
        return change(policy -> policy.with(choice.option()));
    }

    /** Steps to run when the block has failed and its tasks are undone. The block still fails. */
    public GraphBlock onFailure(Function<Out<FailedStep>, Out<?>> steps) {
        return new GraphBlock(options, Optional.of(steps), andFinally);
    }

    /** Steps to run at the end of the block, also after a failure or a cancel. */
    public GraphBlock andFinally(Supplier<Out<?>> steps) {
        return new GraphBlock(options, onFailure, Optional.of(new Finally(steps, false)));
    }

    /** Like {@link #andFinally}, for steps that read how the block has ended. */
    public GraphBlock andFinallyWith(Function<Out<BlockEnd>, Out<?>> steps) {
        Supplier<Out<?>> wiring = () -> steps.apply(GraphBuilder.current().parameter("end"));
        return new GraphBlock(options, onFailure, Optional.of(new Finally(wiring, true)));
    }

    @CanIgnoreReturnValue
    public <R extends @Nullable Object> Out<R> run(Supplier<Out<R>> steps) {
        GraphBuilder graph = GraphBuilder.current();
        Subgraph body = graph.subgraph(options.name(), steps);
        Optional<Subgraph> failed = onFailure.map(handler ->
                graph.subgraph(options.name() + "!onFailure", () -> handler.apply(graph.parameter("failure"))));
        Optional<Subgraph> last = andFinally.map(handler -> graph.subgraph(options.name() + "!finally", handler.steps));
        var parts = new ArrayList<>(List.of(body));
        failed.ifPresent(parts::add);
        last.ifPresent(parts::add);
        return graph.add(options, Graph.Kind.BLOCK, List.of(), parts, call -> {
            String path = StepPaths.child(call.scope().path(), options.name());
            return Blocks.handle(
                    call.scope(),
                    path,
                    () -> Blocks.run(call.scope(), path, options.policy(), scope -> call.run(scope, body)),
                    (scope, failure) -> failed.ifPresent(handler ->
                            call.run(scope, handler, List.of(scope.save(FailedStep.of(failure), "the failure")))),
                    (scope, failure) -> last.ifPresent(handler -> call.run(
                            scope,
                            handler,
                            andFinally.orElseThrow().readsEnd
                                    ? List.of(scope.save(BlockEnd.readBy(scope, failure), "the end of " + path))
                                    : List.of())));
        });
    }
}
