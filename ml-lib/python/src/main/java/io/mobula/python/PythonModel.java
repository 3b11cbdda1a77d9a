package io.mobula.python;

import org.jspecify.annotations.Nullable;

/**
 * The object of a replica whose class is written in Python. {@link PythonService} deploys it.
 *
 * <p>Thread safety: any thread.
 */
public interface PythonModel {
    /**
     * Calls a method, as in {@code handle.call(model -> model.call(String.class, "label", row))}. The arguments and the result travel as JSON, like those of a route.
     *
     * <p>Failure: {@code BadRequest} if the method raises {@code mobula.BadInput}, otherwise {@link PythonException}.
     *
     * @param result {@code Media} if the method returns {@code mobula.Media} or bytes
     */
    <T> @Nullable T call(Class<T> result, String method, @Nullable Object... arguments) throws InterruptedException;
}
