package io.mobula.python.remote;

import io.mobula.api.ActorHandle;
import io.mobula.api.CancelMode;
import io.mobula.api.ObjectRef;
import io.mobula.api.ObjectStream;
import io.mobula.api.TaskBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Carries out the messages for which Python does not wait, in their order. */
record Orders(Peer peer) {
    /** Returns one object for each number that Python has chosen. */
    List<?> carryOut(Message order) {
        HeldObjects held = peer.held;
        return switch (order.kind) {
            case OPTIONS -> List.of(Options.read(order, held));
            case CODE -> List.of(Code.of(order.number(), held.readValue(order), peer.scope.session()));
            case SUBMIT -> submit(held.read(order), held.read(order), inputs(order, held, held::readArgument));
            case CALL -> call(held.read(order), held.read(order), inputs(order, held, held::readArgument));
            default -> throw new IllegalStateException(order.kind + " is no order");
        };
    }

    static Inputs inputs(Message message, HeldObjects held) {
        return inputs(message, held, held::read);
    }

    private static Inputs inputs(Message message, HeldObjects held, Function<Message, Object> readRef) {
        var values = new ArrayList<Object>(List.of(held.readValue(message)));
        values.addAll(message.list(() -> readRef.apply(message)));
        return Inputs.of(values);
    }

    private List<?> submit(Options options, Code code, Inputs inputs) {
        Peer.Scope scope = peer.scope;
        var call = new FunctionCall(
                scope.program().with(options.variables()), code, options.results(), options.number("maxCalls"), inputs);
        TaskBuilder task = options.task(scope.session());
        return switch (options.results()) {
            case Options.STREAM -> List.of(task.buffer(Options.buffer()).stream(new FunctionCall.Streamed(call)));
            case 1 -> List.of(task.submit(call));
            default -> task.submitMany(options.results(), new FunctionCall.Many(call));
        };
    }

    private List<?> call(Options options, ActorHandle<RemoteActor> handle, Inputs inputs) {
        String method = options.text("method").orElseThrow();
        if (options.flag("isJava")) return List.of(handle.callAsync(new JavaCall(method, inputs)));
        var call = new MethodCall(method, options.results(), inputs, options.flag("isUnlisted"));
        ActorHandle<RemoteActor> actor = options.flag("retriesExceptions") ? handle.withRetry(options.retry()) : handle;
        boolean isConcurrent = options.flag("isConcurrent");
        if (call.results() == Options.STREAM)
            return List.of((isConcurrent ? actor.withGroup(RemoteActor.CONCURRENT_GROUP) : actor)
                    .stream(Options.buffer(), new MethodCall.Streamed(call)));
        ObjectRef<Object> whole = isConcurrent ? actor.callAsync(new MethodCall.Started(call)) : actor.call(call);
        if (call.results() == 1) return List.of(whole);
        TaskBuilder light = peer.scope.session().task().name(call.method()).cpus(0);
        var refs = new ArrayList<Object>(light.submitMany(call.results(), new MethodCall.Results(whole)));
        refs.add(whole); // for a cancel
        return refs;
    }

    void cancel(Message order) {
        Object work = peer.held.peek(order.number());
        if (work instanceof ObjectRef<?> ref) ref.cancel(order.flag() ? CancelMode.WITH_CHILDREN : CancelMode.ALONE);
        else if (work instanceof ObjectStream<?> stream) stream.close();
    }
}
