package io.mobula.python.worker;

import java.util.List;

/** The Python object behind a {@link io.mobula.python.PythonActor}. */
public interface ActorObject {
    /** Calls a method with Java's values. */
    <T> T call(Class<T> result, String method, List<?> arguments) throws InterruptedException;

    void close();
}
