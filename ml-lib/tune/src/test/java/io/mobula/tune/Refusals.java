package io.mobula.tune;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.function.Supplier;

/** Checks that a wrong value is refused for the right reason. */
final class Refusals {
    private Refusals() {}

    static void assertRefused(String reason, Supplier<?> call) {
        assertRefused(IllegalArgumentException.class, reason, call);
    }

    static void assertRefused(Class<? extends RuntimeException> type, String reason, Supplier<?> call) {
        String message = assertThrows(type, call::get, reason).getMessage();
        assertTrue(message.contains(reason), message);
    }
}
