package io.mobula.workflow;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.Fn;
import io.mobula.run.exec.LocalSteps;
import io.mobula.run.exec.Loops;
import io.mobula.run.exec.Scope;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.Value;
import io.mobula.workflow.graph.Approvals;
import io.mobula.workflow.graph.NodeOptions;
import io.mobula.workflow.graph.Subgraph;
import io.mobula.workflow.internal.Durations;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The options of a loop in a graph, and the method that adds it. Only the carried value of finished rounds is kept. */
public final class GraphLoop<T extends @Nullable Object> extends GraphPolicies<GraphLoop<T>> {
    private final Out<T> first;
    private final long atMost;
    private final Optional<Fn<? super T, Boolean>> until;
    private final Duration pause;

    GraphLoop(NodeOptions options, Out<T> first, long atMost, Optional<Fn<? super T, Boolean>> until, Duration pause) {
        super(options);
        this.pause = pause;
        this.first = first;
        this.atMost = atMost;
        this.until = until;
    }

    @Override
    GraphLoop<T> with(NodeOptions changed) {
        return new GraphLoop<>(changed, first, atMost, until, pause);
    }

    /** Ends the loop with its latest value after this many rounds. Default: no limit. */
    public GraphLoop<T> atMost(int rounds) {
        if (rounds < 0) throw new IllegalArgumentException("atMost is " + rounds + ": it must not be negative");
        return new GraphLoop<>(options, first, rounds, until, pause);
    }

    /** Ends the loop when this is true before a round. It is no step, and must depend on the value alone. */
    public GraphLoop<T> until(Fn<? super T, Boolean> enough) {
        return new GraphLoop<>(options, first, atMost, Optional.of(enough), pause);
    }

    /** Waits this long between two rounds, without using a CPU. So a loop can wait for a condition. Default: no pause. */
    public GraphLoop<T> every(Duration time) {
        return new GraphLoop<>(options, first, atMost, until, Durations.check("The pause of a loop", time));
    }

    /** Runs the wired steps again and again on their own result. A skipped round carries on the value that it got. */
    @CanIgnoreReturnValue
    public Out<T> repeat(Function<Out<T>, Out<? extends T>> steps) {
        GraphBuilder graph = GraphBuilder.current();
        GraphBuilder.noteSetting(options, "rounds", atMost);
        if (!pause.isZero()) GraphBuilder.noteSetting(options, "every", pause);
        GraphBuilder.noteCode(options, "first value and end", Arrays.asList(first, until));
        Subgraph round = graph.subgraph(options.name(), () -> steps.apply(graph.parameter("value")));
        Approvals approvals = graph.approvals; // the node must not keep the builder
        String id = graph.id(options.name());
        return graph.add(options, Graph.Kind.LOOP, List.of(first), List.of(round), call -> {
            Scope loop = call.scope();
            // Only the last round's approvals count. A replay leaves finished rounds out, so their refusal is recorded.
            String entry = loop.path() + "!refused";
            var wasRefused = new AtomicBoolean(approvals.isApproval(id)
                    && LocalSteps.recall(loop, entry).map(Boolean::parseBoolean).orElse(false));
            Value last = Loops.run(
                    loop,
                    call.value(first),
                    atMost,
                    carried -> until.isPresent() && call.apply(until.get(), carried),
                    (scope, carried) -> {
                        boolean isFirst = scope.path().equals(StepPaths.item(loop.path(), 0));
                        if (!isFirst && !pause.isZero()) LocalSteps.sleep(scope, StepPaths.pause(scope.path()), pause);
                        var isRefused = new AtomicBoolean();
                        Optional<Value> next = new NodeCall(loop, call.ends(), () -> isRefused.set(true))
                                .run(scope, round, List.of(carried));
                        if (wasRefused.getAndSet(isRefused.get()) != isRefused.get())
                            LocalSteps.remember(loop, entry, isRefused.toString());
                        return next.orElse(carried);
                    });
            if (wasRefused.get()) call.onRefusal().run();
            return Optional.of(last);
        });
    }
}
