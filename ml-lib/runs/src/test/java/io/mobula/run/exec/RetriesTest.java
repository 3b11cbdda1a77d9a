package io.mobula.run.exec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.Retry;
import io.mobula.run.log.Failure;
import io.mobula.run.log.Value;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetriesTest {
    @ParameterizedTest
    @CsvSource({"1, 0, 1000", "3, 0, 4000", "3, 1, 2000", "20, 0.5, 45000"})
    void pausesGrowUpToALimitAndJitterShortensThem(int failures, double random, long millis) {
        Retry rule = Retry.times(20).backoff(Duration.ofSeconds(1), 2).jitter(0.5);
        var failure = new Failure("step", Failure.Reason.THREW, "broken");
        assertEquals(
                Optional.of(Duration.ofMillis(millis)), Retries.pause(rule, failure, failures, Duration.ZERO, random));
    }

    @Test
    void aRefusalWithoutAnExceptionIsNotRetried() {
        assertEquals(
                Optional.empty(), Retries.pause(Retry.times(1), Failure.ofRefusal("a", "quota"), 1, Duration.ZERO, 0));
    }

    @ParameterizedTest
    @CsvSource({"30000, 30000", "10, 1000"})
    void aPauseIsAtLeastAsLongAsAServerHasAskedFor(long askedMillis, long millis) {
        Retry rule = Retry.times(1).backoff(Duration.ofSeconds(1), 2).jitter(0.5);
        var thrown = new Failure.Thrown(List.of(), "", Value.NOTHING, null, askedMillis, Optional.empty(), 0);
        var failure = new Failure("step", Failure.Reason.THREW, "busy", thrown);
        assertEquals(Optional.of(Duration.ofMillis(millis)), Retries.pause(rule, failure, 1, Duration.ZERO, 0));
    }
}
