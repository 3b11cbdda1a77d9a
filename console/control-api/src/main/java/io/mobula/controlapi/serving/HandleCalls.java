package io.mobula.controlapi.serving;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.CodedException;
import io.mobula.api.error.TaskFailedException;
import io.mobula.controlapi.operation.ApiException;
import io.mobula.controlapi.operation.ApiRequest;
import io.mobula.controlapi.operation.Reply;
import io.mobula.python.PythonException;
import io.mobula.python.PythonModel;
import io.mobula.python.serve.PickledCall;
import io.mobula.serve.Handle;
import io.mobula.serve.Serve;
import io.mobula.serve.infer.BadRequest;
import java.io.IOException;
import java.util.concurrent.Semaphore;

/** Passes the calls of Python handles to replicas. */
final class HandleCalls {
    /** Each call holds its arguments and its result in the heap, so further ones wait. */
    private static final Semaphore CALLS = new Semaphore(8, true);

    private HandleCalls() {}

    static Reply answer(Mobula session, String deployment, ApiRequest request)
            throws IOException, InterruptedException {
        CALLS.acquire();
        try (Serve serve = Serve.on(session).keep()) {
            byte[] result = resultOf(call(serve.handle(deployment, PythonModel.class), request));
            return Reply.download("result.bin", "application/octet-stream", body -> body.write(result));
        } finally {
            CALLS.release();
        }
    }

    private static ObjectRef<byte[]> call(Handle<PythonModel> handle, ApiRequest request) throws IOException {
        var call = PickledCall.of(
                request.query("method").orElseThrow(), request.bytes().readAllBytes());
        try {
            return request.query("key").map(handle::withKey).orElse(handle).call(call);
        } catch (IllegalStateException needsKey) {
            throw ApiException.badRequest(needsKey.getMessage() + ", or handle(key=…) in Python.");
        }
    }

    private static byte[] resultOf(ObjectRef<byte[]> call) {
        try {
            return call.get();
        } catch (CodedException failure) {
            var _ = call.cancel(); // the server's time for the request may be up
            Throwable cause = failure instanceof TaskFailedException ? failure.getCause() : null;
            if (cause instanceof BadRequest) throw ApiException.badRequest(String.valueOf(cause.getMessage()));
            CodedException shown = cause instanceof PythonException raised ? raised : failure;
            throw new ApiException(409, shown.codeName(), String.valueOf(shown.getMessage()));
        }
    }
}
