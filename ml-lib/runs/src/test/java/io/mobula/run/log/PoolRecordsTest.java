package io.mobula.run.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mobula.api.Priority;
import io.mobula.run.record.EarlierRecords;
import io.mobula.run.record.RecordCodec;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The records of pools, which deciders of several releases share. */
class PoolRecordsTest {
    private static final PoolShares SHARES = PoolShares.UNUSED
            .enqueued("a", -1)
            .enqueued("b", 0)
            .enqueued("c", 1)
            .withSlots("a", 2)
            .withSize(new PoolShares.Size(Integer.MAX_VALUE, Duration.ofNanos(1_500_000_001)));

    @Test
    void higherPrioritiesGetTheTurnFirst() {
        assertEquals(
                List.of("c", "b", "d", "a"),
                SHARES.enqueued("d", 0).byPriority().queue());
        assertEquals(OptionalInt.of(0), SHARES.priorityOfOthers("c"));
    }

    @Test
    void sharesWithoutProgramsAreUnused() {
        assertEquals(
                PoolShares.UNUSED,
                SHARES.dequeued("a").dequeued("b").dequeued("c").withSlots("a", 0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "acme", " ", "a] [key b]", "high priority, key x", "a/b%2F#"})
    void aTicketIsReadAsItWasWrittenInBothFormats(String key) {
        for (Priority priority : Priority.values())
            for (boolean isForKey : List.of(false, true)) {
                var ticket = new PoolTicket("the db ", priority, key, isForKey);
                var events = EventBatch.of(new RunEvent.Began("a!pool", RunEvent.Step.ofPool(ticket), 0, 1, 4));
                byte[] today = RecordCodec.bytes(events);
                assertEquals(events, RecordCodec.read(today, EventBatch.class));
                assertEquals(events, RecordCodec.read(EarlierRecords.get().toEarlier(today), EventBatch.class));
                assertFalse(ticket.countedPool().contains("/"));
            }
        assertEquals("db", new PoolTicket("db", Priority.NORMAL, "", false).describe());
    }

    @Test
    void aLimitEndsWithTheSlotsOfItsProgramAndIsLeftOutOfTheEarlierFormat() {
        PoolShares limited = SHARES.withLimit("a", 3);

        assertEquals(OptionalInt.of(3), limited.limitOfOthers("b"));
        assertEquals(OptionalInt.empty(), limited.withSlots("a", 0).limitOfOthers("b"));
        assertEquals(
                SHARES, RecordCodec.read(EarlierRecords.get().toEarlier(RecordCodec.bytes(limited)), PoolShares.class));
    }
}
