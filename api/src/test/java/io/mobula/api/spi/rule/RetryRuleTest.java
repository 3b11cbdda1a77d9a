package io.mobula.api.spi.rule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Retry;
import io.mobula.api.error.RemoteCause;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryRuleTest {
    private static final long SECOND = 1_000_000_000L;

    @ParameterizedTest
    @CsvSource({
        "PT0S, 5000, PT0S",
        "PT0.1S, 1, PT0.1S",
        "PT0.1S, 5000, PT1M",
        "PT1S, 6, PT32S",
        "PT1S, 7, PT1M",
        "PT10S, 5, PT160S",
        "PT10S, 5000, PT10M",
        "PT5M, 3, PT20M",
        "PT5M, 5000, PT1H",
        "PT2H, 3, PT2H"
    })
    void pausesGrowToSixtyTimesTheFirstAndToBetweenAMinuteAndAnHour(Duration first, int failures, Duration pause) {
        assertEquals(
                pause.toNanos(), RetryRule.of(Retry.times(1).backoff(first, 2)).pauseNanos(failures, 0));
    }

    @Test
    void jitterOnlyShortensAPause() {
        RetryRule rule =
                RetryRule.of(Retry.times(1).backoff(Duration.ofSeconds(10), 1).jitter(0.5));
        assertEquals(10 * SECOND, rule.pauseNanos(1, 0));
        assertEquals(5 * SECOND, rule.pauseNanos(1, 1));
    }

    @Test
    void noRetryStartsBeyondTheCountOrTheTime() {
        RetryRule rule = RetryRule.of(Retry.times(2).atMost(Duration.ofSeconds(10)));
        assertTrue(rule.allows(2, 7 * SECOND, 3 * SECOND));
        assertFalse(rule.allows(3, 0, 0));
        assertFalse(rule.allows(1, 7 * SECOND + 1, 3 * SECOND));
        assertFalse(rule.allows(1, 0, 11 * SECOND));
    }

    @Test
    void timesWithoutEndDoNotOverflow() {
        Duration forever = ChronoUnit.FOREVER.getDuration();
        RetryRule rule = RetryRule.of(Retry.times(9).backoff(forever, 2));
        assertTrue(rule.pauseNanos(9, 0) > Duration.ofDays(20_000).toNanos());
        assertTrue(RetryRule.of(Retry.times(1).atMost(forever)).allows(1, SECOND, SECOND));
    }

    @Test
    void anOutOfMemoryErrorIsRetriedOnlyIfTheRuleNamesIt() {
        assertFalse(applies(Retry.times(1), new OutOfMemoryError()));
        assertFalse(applies(Retry.times(1).on(Throwable.class), new OutOfMemoryError()));
        assertTrue(applies(Retry.times(1).on(OutOfMemoryError.class), new OutOfMemoryError()));
    }

    @Test
    void anExceptionThatCouldNotTravelCountsAsItsOriginalClass() {
        var remote = new RemoteCause(FileNotFoundException.class.getName(), "gone", new StackTraceElement[0], null);
        assertTrue(applies(Retry.times(1).on(IOException.class), remote));
        assertFalse(applies(Retry.times(1).on(RuntimeException.class), remote));
    }

    private static boolean applies(Retry retry, Throwable thrown) {
        return RetryRule.of(retry).appliesTo(RetryRule.typesOf(thrown));
    }
}
