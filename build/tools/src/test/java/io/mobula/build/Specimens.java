package io.mobula.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import org.junit.jupiter.api.Test;

/** One test for each way to end. Only {@link WorkerTest} runs them. */
class Specimens {
    @Test
    void passesWithAssertionsOn() {
        assertTrue(Specimens.class.desiredAssertionStatus());
    }

    @Test
    void fails() {
        assertEquals(1, "ab".length());
    }

    @Test
    void lacksAProgram() {
        abort("needs weed");
    }

    @Test
    void exits() {
        Runtime.getRuntime().halt(0);
    }
}
