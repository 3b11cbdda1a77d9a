package io.mobula.python.remote;

import io.mobula.api.Emitter;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.TaskCancelledException;
import io.mobula.python.worker.ActorObject;
import io.mobula.python.worker.DataPickles;
import io.mobula.python.worker.PythonWorker;
import java.util.List;
import java.util.Optional;

/**
 * The Python object of an actor, in its worker. {@code mobula._remote.runner} has the methods whose names are in angle brackets.
 *
 * @param key empty if the worker has only this object
 */
record Instance(Worker worker, Optional<Key> key) implements ActorObject {
    /** @param number differs each time the key wakes */
    record Key(String text, long number) {}

    void construct(Code code, List<Pickled> inputs) throws InterruptedException {
        OpenCall call;
        synchronized (worker) { // only the first of several keys brings the code, and none may overtake it
            call = worker.run(Worker.Target.constructor(code, key), 0, inputs);
        }
        var _ = await(call, OpenCall.NO_STREAM);
    }

    OpenCall start(MethodCall call) {
        return worker.run(
                Worker.Target.method(call.method(), key, Optional.empty()),
                call.results(),
                call.inputs().call());
    }

    private OpenCall start(Class<?> result, String method, List<?> arguments) {
        Pickled input = Pickled.withoutRefs(DataPickles.write(arguments, "the arguments of " + method));
        return worker.run(Worker.Target.method(method, key, Optional.of(PythonWorker.form(result))), 1, List.of(input));
    }

    List<Pickled> call(MethodCall call, Emitter<? super Pickled> stream) throws InterruptedException {
        return await(start(call), stream);
    }

    @Override
    public <T> T call(Class<T> result, String method, List<?> arguments) throws InterruptedException {
        Pickled end =
                await(start(result, method, arguments), OpenCall.NO_STREAM).getFirst();
        return DataPickles.result(end.bytes(), result, method);
    }

    private List<Pickled> await(OpenCall call, Emitter<? super Pickled> stream) throws InterruptedException {
        try {
            return call.await(stream);
        } catch (InterruptedException interrupt) {
            // A loss interrupts the calls, and only those that end with the loss itself are retried.
            throw worker.loss().orElseThrow(() -> interrupt);
        } finally {
            call.stop();
        }
    }

    byte[] snapshot() {
        return callUnchecked(byte[].class, "<snapshot>", List.of());
    }

    void restore(byte[] state) {
        var _ = callUnchecked(Void.class, "<restore>", List.of(state));
    }

    private <T> T callUnchecked(Class<T> result, String method, List<?> arguments) {
        try {
            return call(result, method, arguments);
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new TaskCancelledException(ErrorCode.TASK_CANCELLED, method + " was interrupted", interrupt);
        }
    }

    /** The worker of a key goes on. A cancelled method may still run, so the wait is short. */
    @Override
    public void close() {
        if (key.isEmpty()) worker.close();
        else Worker.awaitBriefly(start(Void.class, "<sleep>", List.of()).later());
    }
}
