package io.mobula.djl;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import java.util.List;
import org.junit.jupiter.api.Test;

@NeedsPyTorch
class HostMemoryTest {
    /** Takes the path of arrays on a GPU, with an array on the CPU. */
    @Test
    void aChangedCopyIsWrittenBack() {
        try (NDManager manager = Djl.engine().newBaseManager()) {
            NDArray array = manager.create(new float[] {1, 2, 3});
            HostMemory.edit(
                    List.of(array),
                    values -> values.getFirst().put(1, values.getFirst().get(2)),
                    _ -> true);
            assertArrayEquals(new float[] {1, 3, 3}, array.toFloatArray());
        }
    }
}
