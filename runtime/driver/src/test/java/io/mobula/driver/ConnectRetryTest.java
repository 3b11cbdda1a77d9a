package io.mobula.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ConnectRetryTest {
    private long nowNanos;
    private int attempts;

    private String connect(int failures, ErrorCode code, int secondsEach) {
        return new ConnectRetry(Duration.ofMinutes(1), () -> nowNanos).run(() -> {
            nowNanos += Duration.ofSeconds(secondsEach).toNanos();
            if (++attempts <= failures) throw new ConnectionException(code, "No answer.", null);
            return "connected";
        });
    }

    @Test
    void anOverloadedNodeIsAskedAgain() {
        assertEquals("connected", connect(5, ErrorCode.CONNECTION_REFUSED, 3));
    }

    @Test
    void theLastFailureNamesTheWholeTime() {
        var failed = assertThrows(ConnectionException.class, () -> connect(99, ErrorCode.CONNECTION_TIMED_OUT, 15));
        assertTrue(failed.detail().startsWith("Could not connect in 4 attempts within 60 s"), failed.detail());
    }

    @Test
    void aQuickFailureAndAWrongTokenAreFinal() {
        assertThrows(ConnectionException.class, () -> connect(99, ErrorCode.CONNECTION_REFUSED, 0));
        assertThrows(ConnectionException.class, () -> connect(99, ErrorCode.TOKEN_REFUSED, 15));
        assertEquals(2, attempts);
    }
}
