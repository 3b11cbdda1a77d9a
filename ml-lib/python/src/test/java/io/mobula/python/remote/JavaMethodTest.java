package io.mobula.python.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.python.PythonException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class JavaMethodTest {
    record Order(int count) {}

    static class Shelf<T> {
        T keep(T item) {
            return item;
        }

        String label(T item) {
            return "some " + item;
        }
    }

    static final class Shop extends Shelf<Order> {
        @Override
        String label(Order item) {
            return item.count() + " pieces";
        }

        String add(int count) {
            return "int " + count;
        }

        String add(long count) {
            return "long " + count;
        }

        @SuppressWarnings("DoNotCallSuggester") // the test calls it by its name
        String add(String name) throws IOException {
            throw new IOException(name);
        }
    }

    private static @Nullable Object call(String method, Object... arguments) throws Exception {
        return JavaMethod.call(new Shop(), method, List.of(arguments));
    }

    private static void assertRefused(String words, String method, Object... arguments) {
        String summary = assertThrows(PythonException.class, () -> call(method, arguments))
                .summary();
        assertTrue(summary.contains(words), summary);
    }

    @Test
    void inheritedMethodsHaveTheTypesOfTheActor() throws Exception {
        assertEquals(new Order(2), call("keep", Map.of("count", 2L)));
        assertEquals("2 pieces", call("label", Map.of("count", 2L)));
        assertEquals(true, JavaMethod.call(new ArrayList<>(), "add", List.of("tea")));
    }

    @Test
    void anOverloadRunsOnlyIfNoOtherFits() throws Exception {
        assertEquals("long 5000000000", call("add", 5_000_000_000L));
        assertThrows(IOException.class, () -> call("add", "7"));
        assertRefused("fit several methods: add(int), add(long).", "add", 7L);
    }

    @Test
    void mistakesAreNamed() {
        assertRefused("no method 'wait'. It has: add, keep, label", "wait");
        assertRefused("is 0, but keep(Order) takes 1", "keep");
        assertRefused("Argument 1 of add(long) is not a long", "add", 1.5);
    }
}
