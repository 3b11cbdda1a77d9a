package io.mobula.djl;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDScope;
import java.nio.FloatBuffer;

/**
 * A copy of an array in the heap. Checkpoints store this record, so its name and components must stay.
 *
 * @param name the name of the parameter that it belongs to
 * @param shape the sizes of its axes
 * @param values in row-major order
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record Tensor(String name, long[] shape, float[] values) {
    static Tensor copyOf(String name, NDArray array) {
        try (var _ = new NDScope()) {
            FloatBuffer memory = memoryOf(array);
            float[] values = new float[memory.capacity()];
            memory.get(values);
            return new Tensor(name, array.getShape().getShape().clone(), values);
        }
    }

    /**
     * The native memory of an array, valid until the array is closed. If the array is not contiguous, or on a GPU, DJL returns the
     * memory of a new copy instead.
     */
    static FloatBuffer memoryOf(NDArray array) {
        return array.isEmpty()
                ? FloatBuffer.allocate(0)
                : array.toByteBuffer(true).asFloatBuffer();
    }
}
