package io.mobula.djl;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDScope;
import java.nio.FloatBuffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Lets Java change the values of arrays: in place on the CPU, and through a copy on a GPU. */
final class HostMemory {
    private HostMemory() {}

    static void edit(List<NDArray> arrays, Consumer<List<FloatBuffer>> change) {
        edit(arrays, change, array -> array.getDevice().isGpu());
    }

    static void edit(List<NDArray> arrays, Consumer<List<FloatBuffer>> change, Predicate<NDArray> needsCopy) {
        List<FloatBuffer> values = arrays.stream()
                .map(array -> needsCopy.test(array) && !array.isEmpty() ? copy(array) : Tensor.memoryOf(array))
                .toList();
        change.accept(values);
        for (int i = 0; i < arrays.size(); i++) {
            NDArray array = arrays.get(i);
            if (needsCopy.test(array) && !array.isEmpty())
                array.set(values.get(i).array());
        }
    }

    static void overwrite(NDArray array, float[] values) {
        edit(List.of(array), memory -> memory.getFirst().put(values));
    }

    private static FloatBuffer copy(NDArray array) {
        try (var _ = new NDScope()) {
            return FloatBuffer.wrap(array.toFloatArray());
        }
    }
}
