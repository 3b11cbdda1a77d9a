package io.mobula.run.log;

import static io.mobula.run.earlier.EarlierBytes.assertReads;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.run.record.RecordCodec;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The bytes that begin with 02 are those of release {@code bab90e384}. */
class StoredTimesTest {
    private static final ZonedDateTime START = ZonedDateTime.of(2026, 3, 1, 0, 0, 0, 0, ZoneId.of("Europe/Berlin"));
    private static final StoredCause CAUSE = covering(START);
    private static final long END_MILLIS = 1_772_319_600_000L;
    private static final String END_TEXT = "0d31373732333139363030303030";

    private static StoredCause covering(ZonedDateTime start) {
        return StoredCause.NONE.covering(Optional.of(new StoredInterval(start, start.plusDays(1))));
    }

    private static String hex(Object record) {
        return HexFormat.of().formatHex(RecordCodec.bytes(record));
    }

    @Test
    void anIntervalWasTwoDetails() {
        String released = "021e0a044e4f4e45"
                + "22350a0c696e74657276616c2d656e641225"
                + "323032362d30332d30325430303a30302b30313a30305b4575726f70652f4265726c696e5d"
                + "22370a0e696e74657276616c2d73746172741225"
                + "323032362d30332d30315430303a30302b30313a30305b4575726f70652f4265726c696e5d";
        assertReads(released, CAUSE);
        assertEquals(Map.of(), CAUSE.details());
        // A record of 0.5.0 has both forms, and its field counts.
        StoredCause later = covering(START.plusYears(1));
        assertReads(released + hex(later).substring("021e0a044e4f4e45".length()), later);
    }

    @Test
    void anIntervalKeepsItsZoneAndOffset() {
        for (String time : List.of("1969-12-31T23:59:59.5Z", "2026-10-25T02:30+01:00[Europe/Berlin]")) {
            StoredCause cause = covering(ZonedDateTime.parse(time));
            byte[] today = RecordCodec.bytes(cause);
            assertEquals(cause, RecordCodec.read(today, StoredCause.class));
        }
    }

    @Test
    void aRunThatFollowsAnotherKeepsItsInterval() {
        assertEquals(
                CAUSE.interval(),
                StoredCause.ofRun("next", "a-1", "succeeded", CAUSE).interval());
    }

    @Test
    void theEndOfASleepOrALimitWasItsDetail() {
        Map.of(StepKind.SLEEP, "02", StepKind.LIMIT, "05").forEach((kind, number) -> {
            var events = EventBatch.of(new RunEvent.Began("a", RunEvent.Step.until(kind, END_MILLIS), 0, 1, 4));
            assertReads("02040a1c0a1a0a01611211 08" + number + "1a" + END_TEXT + "20012804", events);
            assertReads("01 0161 01" + number + "00" + END_TEXT + "00 00 01 04", events);
        });
    }
}
