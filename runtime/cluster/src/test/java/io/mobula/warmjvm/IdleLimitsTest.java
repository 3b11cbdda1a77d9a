package io.mobula.warmjvm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class IdleLimitsTest {
    @Test
    void aJvmEndsWhenItsWaitIsOver() throws IOException {
        Optional<String> idle = Optional.of("no call has come");
        assertEquals(idle, new IdleLimits(Duration.ofNanos(-1)).reasonToEnd());
        assertNotEquals(idle, new IdleLimits(Duration.ofDays(1)).reasonToEnd());
    }
}
