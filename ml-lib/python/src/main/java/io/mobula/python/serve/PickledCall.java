package io.mobula.python.serve;

import io.mobula.api.ActorCall;
import io.mobula.python.PythonModel;
import io.mobula.serve.Media;
import java.util.List;

/** The call of a Python handle. Only Python opens its arguments and its result. */
public final class PickledCall {
    private PickledCall() {}

    public static ActorCall<PythonModel, byte[]> of(String method, byte[] arguments) {
        return model -> {
            List<Object> results = ((PythonObject) model).results(".call_with_pickle", method, arguments, _ -> {});
            return ((Media) results.getFirst()).bytes();
        };
    }
}
