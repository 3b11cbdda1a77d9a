package io.mobula.workflow.folder;

import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A commit that has not stored each of its files must not succeed. */
class ParallelTest {
    private static final List<Integer> ITEMS = IntStream.range(0, 100).boxed().toList();

    static Stream<Throwable> failures() {
        return Stream.of(new IOException("disk"), new IllegalStateException("bug"), new LinkageError("class"));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void theFailureOfOneItemIsThrownUnchanged(Throwable failure) {
        Throwable thrown = assertThrows(
                Throwable.class,
                () -> Parallel.forEach(ITEMS, "Stored", item -> {
                    if (item == 50 && failure instanceof IOException checked) throw checked;
                    if (item == 50 && failure instanceof Error error) throw error;
                    if (item == 50) throw (RuntimeException) failure;
                }));
        assertSame(failure, thrown);
    }

    @Test
    void anInterruptIsAFailure() {
        Thread.currentThread().interrupt();
        try {
            assertThrows(InterruptedIOException.class, () -> Parallel.forEach(ITEMS, "Stored", _ -> {}));
        } finally {
            assertTrue(Thread.interrupted());
        }
    }
}
