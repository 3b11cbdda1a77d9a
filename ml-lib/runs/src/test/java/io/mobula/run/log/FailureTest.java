package io.mobula.run.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class FailureTest {
    @Test
    void theMarksThatAReleasedHostSendsAmongTheTypesAreStoredAsFields() {
        var sent = new Failure.Thrown(
                List.of(
                        "java.io.IOException",
                        "asset_check_failed",
                        "retry_cannot_help",
                        "child_process_died",
                        "step_was_marked",
                        "process_was_drained",
                        "retry_after:1500"),
                "stack",
                Value.NOTHING);
        var stored = new StoredThrown(
                List.of("java.io.IOException"),
                "stack",
                Value.NOTHING,
                true,
                true,
                true,
                true,
                OptionalLong.of(1500),
                true);
        assertEquals(stored, StoredThrown.of(sent));
        assertEquals(sent, stored.original());
    }

    @Test
    void aDrainHasItsOwnField() {
        StoredThrown stored = StoredThrown.of(Failure.ofDrain("a").thrown());
        assertTrue(stored.isOfDrain());
        assertEquals(List.of(), stored.types());
    }
}
