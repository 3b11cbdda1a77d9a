package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.serve.Batches.Repeat;
import io.mobula.serve.infer.BadRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BatchesTest {
    private final List<List<Object>> calls = new ArrayList<>();

    /** Throws an exception for negative numbers, and returns the others as text. */
    private Object texts(List<Object> inputs) {
        calls.add(inputs);
        return inputs.stream()
                .map(input -> {
                    if ((int) input < 0) throw new IllegalArgumentException("negative: " + input);
                    return input.toString();
                })
                .toList();
    }

    private static String shown(Object result) {
        return result instanceof Batches.Failure(Throwable thrown) ? thrown.getMessage() : (String) result;
    }

    @Test
    void inputsThatMakeTheMethodThrowFailAlone() throws Exception {
        List<Integer> inputs =
                IntStream.range(0, 32).map(i -> i == 5 ? -5 : i).boxed().toList();
        List<Object> results = new Batches(this::texts, Repeat.ALLOWED).run(inputs);
        for (int i = 0; i < 32; i++) assertEquals(i == 5 ? "negative: -5" : "" + i, shown(results.get(i)));
        assertTrue(calls.size() <= 11, "halves, not single inputs: " + calls.size());
    }

    @Test
    void nothingRunsTwiceWhereThatIsForbidden() throws Exception {
        List<Object> results = new Batches(this::texts, Repeat.FORBIDDEN).run(List.of(1, -2, 3));
        assertEquals(
                List.of("negative: -2", "negative: -2", "negative: -2"),
                results.stream().map(BatchesTest::shown).toList());
        assertEquals(1, calls.size());
    }

    @Test
    void aWrongNumberOfResultsFailsAllAndIsNotTriedAgain() throws Exception {
        List<Object> results = new Batches(inputs -> List.of("one"), Repeat.ALLOWED).run(List.of(1, 2));
        assertEquals(2, results.size());
        assertTrue(shown(results.getFirst()).startsWith("The batched method returned 1 results for 2 inputs"));
    }

    @Test
    void anInterruptEndsTheWholeBatch() {
        var batches = new Batches(
                inputs -> {
                    calls.add(inputs);
                    throw new InterruptedException();
                },
                Repeat.ALLOWED);
        assertInstanceOf(
                InterruptedException.class, assertThrows(Exception.class, () -> batches.run(List.of(1, 2, 3, 4))));
        assertEquals(1, calls.size());
    }

    @Test
    void aRefusalThatCannotBeTracedToItsInputReachesNoClient() throws Exception {
        var batches = new Batches(
                _ -> {
                    throw new BadRequest("No account ada");
                },
                Batches.Repeat.FORBIDDEN);
        for (Object result : batches.run(List.of("ada", "bob")))
            assertInstanceOf(
                    IllegalStateException.class,
                    assertInstanceOf(Batches.Failure.class, result).thrown());
    }
}
