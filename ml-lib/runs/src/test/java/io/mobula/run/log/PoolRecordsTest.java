package io.mobula.run.log;

import static io.mobula.run.earlier.EarlierBytes.assertReads;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mobula.api.Priority;
import io.mobula.run.record.RecordCodec;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The records of pools. */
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
                byte[] detail = ticket.describe().getBytes(UTF_8);
                assertReads(
                        "01 066121706f6f6c 01 06 00 %02x%s 00 00 01 04"
                                .formatted(detail.length, HexFormat.of().formatHex(detail)),
                        events);
                assertFalse(ticket.countedPool().contains("/"));
            }
        assertEquals("db", new PoolTicket("db", Priority.NORMAL, "", false).describe());
    }

    @Test
    void aLimitEndsWithTheSlotsOfItsProgram() {
        PoolShares limited = SHARES.withLimit("a", 3);

        assertEquals(OptionalInt.of(3), limited.limitOfOthers("b"));
        assertEquals(OptionalInt.empty(), limited.withSlots("a", 0).limitOfOthers("b"));
    }
}
