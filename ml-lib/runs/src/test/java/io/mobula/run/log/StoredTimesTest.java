package io.mobula.run.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StoredTimesTest {
    @Test
    void anIntervalKeepsItsReleasedDetails() {
        var start = ZonedDateTime.of(2026, 3, 1, 0, 0, 0, 0, ZoneId.of("Europe/Berlin"));
        var interval = Optional.of(new StoredInterval(start, start.plusDays(1)));
        var released = new StoredCause(
                "NONE",
                "",
                List.of(),
                Map.of(
                        "interval-start", "2026-03-01T00:00+01:00[Europe/Berlin]",
                        "interval-end", "2026-03-02T00:00+01:00[Europe/Berlin]"));
        assertEquals(released, StoredCause.NONE.covering(interval));
        assertEquals(interval, released.interval());
        assertEquals(
                interval,
                StoredCause.ofRun("next", "a-1", "succeeded", released).interval());
        assertEquals(StoredCause.NONE, released.withoutInterval());
    }

    @Test
    void theEndOfASleepKeepsItsReleasedDetail() {
        assertEquals("1772319600000", RunEvent.Step.detailOfEnd(1_772_319_600_000L));
        assertEquals(
                1_772_319_600_000L,
                RunEvent.Step.local(StepKind.SLEEP, "1772319600000").endMillis());
    }
}
