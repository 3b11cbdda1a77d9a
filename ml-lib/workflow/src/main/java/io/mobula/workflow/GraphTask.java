package io.mobula.workflow;

import io.mobula.api.Action;
import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.CheckReturnValue;
import io.mobula.api.Task;
import io.mobula.api.spi.Body;
import io.mobula.run.exec.LocalSteps;
import io.mobula.run.exec.Scope;
import io.mobula.run.exec.TaskAssets;
import io.mobula.run.exec.TaskStep;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.StoredFingerprint;
import io.mobula.run.log.Value;
import io.mobula.workflow.graph.Approvals;
import io.mobula.workflow.graph.AssetFlow;
import io.mobula.workflow.graph.NodeOptions;
import io.mobula.workflow.graph.Subgraph;
import io.mobula.workflow.internal.Durations;
import io.mobula.workflow.internal.SignalWait;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The options of a step in a graph, and the methods that add it. */
@CanIgnoreReturnValue
public final class GraphTask extends GraphPolicies<GraphTask> {
    private final DeclaredAssets assets;
    private final Optional<Out<String>> question;

    GraphTask(NodeOptions options) {
        this(options, DeclaredAssets.NONE, Optional.empty());
    }

    private GraphTask(NodeOptions options, DeclaredAssets assets, Optional<Out<String>> question) {
        super(options);
        this.question = question;
        this.assets = assets;
    }

    @Override
    GraphTask with(NodeOptions changed) {
        return new GraphTask(changed, assets, question);
    }

    /** Each success of the step records a version of these assets. See {@link Asset}. */
    @CheckReturnValue
    public GraphTask produces(Asset... outputs) {
        return new GraphTask(options, assets.producing(outputs), question);
    }

    /** Like {@link #produces(Asset...)}, for an asset without options. */
    @CheckReturnValue
    public GraphTask produces(String asset) {
        return produces(Asset.named(asset));
    }

    /**
     * The step reads the assets of these names. Their versions are the inputs of the assets that it produces. It fails with
     * {@code ASSET_CHECK_FAILED}, before its body runs, if one of them is blocked.
     *
     * <p>The assets of the steps that it depends on are inputs without being named.
     */
    @CheckReturnValue
    public GraphTask reads(String... inputs) {
        return new GraphTask(options, assets.reading(inputs), question);
    }

    /** Like {@link #reads(String...)}, for other partitions of the input than those that match the step's own. */
    @CheckReturnValue
    public GraphTask reads(String input, PartitionMapping mapping) {
        return new GraphTask(options, assets.reading(input, mapping), question);
    }

    /** For a wait for a {@link #signal}: the text that people see when they answer it, with up to 2,000 characters. */
    @CheckReturnValue
    public GraphTask question(Out<String> text) {
        return new GraphTask(options, assets, Optional.of(text));
    }

    /** Runs a body on a node. */
    public <R extends @Nullable Object> Out<R> run(Task<? extends R> body) {
        return task(UserBody.check(body), Optional.empty());
    }

    /** Runs a body whose effect is taken back if a later step fails. */
    public <R extends @Nullable Object> Out<R> run(Task<R> body, Undo<R> undo) {
        assets.checkUndo(options.name());
        return task(UserBody.check(body), Optional.of(UserBody.check(undo)));
    }

    @SuppressWarnings({"UnusedTypeParameter", "TypeParameterNaming"}) // see Action
    public <NoResult extends Void> Out<Void> run(Action body) {
        return task(UserBody.check(body), Optional.empty());
    }

    /**
     * Runs a body as a check of an asset, and gives whether it has passed. The check has the name of the step, and belongs
     * to the version that this run has made, or else to the latest one. It fails if the body returns {@code false}, or if
     * its last attempt throws or times out.
     */
    public Out<Boolean> check(String asset, CheckLevel level, Task<?> body) {
        return new GraphTask(options, assets.checking(options.name(), asset, level), question)
                .task(UserBody.check(body), Optional.empty());
    }

    /** Waits for this time, without using a CPU. A restart does not make the wait longer. */
    public Out<Void> sleep(Duration time) {
        GraphBuilder.noteSetting(options, "sleep", Durations.check("A sleep", time));
        return add(Graph.Kind.SLEEP, List.of(), call -> {
            LocalSteps.sleep(call.scope(), call.scope().path(), time);
            return Value.NOTHING;
        });
    }

    /** Waits until this time, without using a CPU. Ends at once if the time has passed. */
    public Out<Void> sleepUntil(Out<Instant> time) {
        GraphBuilder.noteCode(options, "end of the sleep", time);
        return add(Graph.Kind.SLEEP, List.of(time), call -> {
            Scope scope = call.scope();
            var end = (Instant) Objects.requireNonNull(scope.load(call.value(time)), "The end of the sleep is null");
            LocalSteps.sleepUntil(scope, scope.path(), end.toEpochMilli());
            return Value.NOTHING;
        });
    }

    /**
     * Waits for a signal, without using a CPU. With a {@link #timeout} the step fails if none comes.
     *
     * <p>A wait for a {@code Boolean} is an approval. Unless the answer is true, the steps that come {@link #after} it or
     * read it are skipped. To run a step after a refusal, test the answer in its {@link #when}, or in a {@link #branch}.
     */
    public <P> Out<P> signal(Signal<P> signal) {
        var wait = new SignalWait<>(signal, Optional.empty());
        boolean keepsDecimals = note(wait);
        return add(
                Graph.Kind.SIGNAL,
                List.of(),
                call -> wait.await(call.scope(), call.scope().path(), keepsDecimals));
    }

    /** Waits for a signal. The result is empty if none comes within this time. */
    public <P> Out<Optional<P>> signal(Signal<P> signal, Duration atMost) {
        var wait = new SignalWait<>(signal, Optional.of(Durations.check("The wait for a signal", atMost)));
        boolean keepsDecimals = note(wait);
        return add(Graph.Kind.SIGNAL, List.of(), call -> {
            Scope scope = call.scope();
            return scope.save(
                    Optional.ofNullable(scope.load(wait.await(scope, scope.path(), keepsDecimals))),
                    "signal " + signal.name());
        });
    }

    /** Returns whether the workflow keeps the digits of decimals. */
    private boolean note(SignalWait<?> wait) {
        GraphBuilder graph = GraphBuilder.current();
        GraphBuilder.noteSetting(options, "signal", wait);
        graph.signals.add(wait.signal());
        if (wait.signal().type() == Boolean.class)
            graph.approvals.add(graph.id(options.name()), Approvals.Result.IS_ANSWER);
        return graph.keepsDecimals;
    }

    /** Runs another workflow as a part of this run. */
    public <I extends @Nullable Object, O extends @Nullable Object> Out<O> workflow(
            Workflow<I, O> inner, Out<? extends I> input) {
        GraphBuilder graph = GraphBuilder.current();
        graph.signals.addAll(inner.program().signals());
        inner.program().approval().ifPresent(result -> graph.approvals.add(graph.id(options.name()), result));
        graph.fileSteps.addInner(options.name(), inner.program().fileSteps());
        graph.assets.addWorkflow(
                graph.id(options.name()),
                inner.program()::assetCode,
                inner.program().recipes(),
                inner.program().lastOutputs());
        GraphBuilder.noteSetting(options, "graph of the workflow", inner);
        GraphBuilder.noteCode(options, "workflow", inner);
        GraphBuilder.noteCode(options, "input", Optional.ofNullable(input));
        GraphProducers producers = graph.producers;
        String id = graph.id(options.name());
        producers.addWorkflow(id, inner.program());
        return add(
                Graph.Kind.WORKFLOW,
                List.of(input),
                call -> inner.program()
                        .run(producers.scopeOfWorkflow(id, call.scope()), call.value(input), call.onRefusal()));
    }

    /** Runs the condition as a task, and then the steps of one side. */
    public <R extends @Nullable Object> Out<R> branch(
            Task<Boolean> condition, Supplier<Out<? extends R>> then, Supplier<Out<? extends R>> otherwise) {
        GraphBuilder graph = GraphBuilder.current();
        assets.refuseFor(options.name(), "a branch");
        refuseQuestion();
        Body test = UserBody.check(condition);
        GraphBuilder.noteCode(options, StoredFingerprint.BODY, test);
        Subgraph ifTrue = graph.subgraph(options.name() + "/then", then);
        Subgraph ifFalse = graph.subgraph(options.name() + "/else", otherwise);
        return graph.add(options, Graph.Kind.BRANCH, UserBody.outs(test), List.of(ifTrue, ifFalse), call -> {
            String path = call.scope().path();
            boolean holds = call.test(path + "/if", test);
            return call.scope()
                    .nested(path + (holds ? "/then" : "/else"), side -> call.run(side, holds ? ifTrue : ifFalse));
        });
    }

    private <R extends @Nullable Object> Out<R> task(Body body, Optional<Body> undo) {
        var reads = new ArrayList<>(UserBody.outs(body));
        GraphBuilder.noteCode(options, StoredFingerprint.BODY, body);
        undo.ifPresent(code -> {
            reads.addAll(UserBody.outs(code));
            GraphBuilder.noteSetting(options, "undo", true);
            GraphBuilder.noteCode(options, "code of the undo", code);
        });
        GraphBuilder graph = GraphBuilder.current();
        AssetFlow flow = graph.assets;
        String id = graph.id(options.name());
        if (!assets.produces().isEmpty()) flow.addProducer(id, () -> assets.outputs(body));
        if (!assets.reads().isEmpty()) flow.addReader(id, assets.inputs());
        for (Asset output : assets.produces()) flow.addOutput(id, output.name(), output.partitionSet());
        GraphProducers producers = graph.producers;
        for (Asset output : assets.produces()) producers.addOutput(id, output, assets.partitionRules(output));
        graph.links.addAssets(id, assets.reads(), assets.check().map(TaskAssets.Check::asset));
        if (!assets.equals(DeclaredAssets.NONE)) GraphBuilder.noteSetting(options, "assets", assets);
        Body executed = graph.fileSteps.executedAt(id).map(UserBody::check).orElse(body);
        return add(Graph.Kind.TASK, reads, call -> {
            String path = StepPaths.child(call.scope().path(), options.name());
            return assets.run(
                    assets.produces().isEmpty() ? call.scope() : producers.scopeOf(id, call.scope()),
                    path,
                    assets.addTo(options.policy(), body, flow.sources(id, path), flow.inferred(id)),
                    TaskStep.Call.of(call.scope(), call.bind(body).executing(executed)),
                    undo.map(code -> call.bind(code)::undoing));
        });
    }

    private <R extends @Nullable Object> Out<R> add(
            Graph.Kind kind, List<Out<?>> reads, Function<NodeCall, Value> action) {
        if (kind != Graph.Kind.TASK)
            assets.refuseFor(options.name(), "a " + kind.name().toLowerCase(Locale.ROOT));
        if (kind != Graph.Kind.SIGNAL) refuseQuestion();
        question.ifPresent(text -> GraphBuilder.noteCode(options, "question", text));
        var all = new ArrayList<>(reads);
        question.ifPresent(all::add);
        return GraphBuilder.current().add(options, kind, all, List.of(), call -> {
            question.ifPresent(call::ask);
            return Optional.of(action.apply(call));
        });
    }

    private void refuseQuestion() {
        if (question.isPresent())
            throw new IllegalArgumentException(
                    "Step '" + options.name() + "' has a question, but waits for no signal. Remove question(…)");
    }
}
