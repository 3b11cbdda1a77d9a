package io.mobula.trigger;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.function.Supplier;

/** Checks that a wrong value is refused for the right reason. */
public final class Refusals {
    private Refusals() {}

    public static void assertRefused(String reason, Supplier<?> call) {
        String message =
                assertThrows(IllegalArgumentException.class, call::get, reason).getMessage();
        assertTrue(message.contains(reason), message);
    }
}
