package io.mobula.python.worker;

import io.mobula.api.spi.SharedMemory;
import io.mobula.python.PythonValue;
import java.lang.foreign.MemorySegment;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The places of the store that one call may use.
 *
 * @param body the body that returns the call's result as its own, if there is one
 */
record Places(SharedMemory store, Optional<Class<?>> body) {
    /** @param resultType the Python class, if the bytes are the pickle of the whole result */
    Optional<MemorySegment> reserve(long sizeBytes, @Nullable String resultType) {
        if (resultType == null || body.isEmpty()) return store.reserve(sizeBytes);
        var empty = new PythonValue(resultType, MemorySegment.ofArray(new byte[0]));
        return store.reserveResult(body.get(), empty, sizeBytes).or(() -> store.reserve(sizeBytes));
    }
}
