package io.mobula.run.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.run.partition.InputMapping.Kind;
import io.mobula.run.partition.Periods.Unit;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class InputMappingTest {
    private static final Periods DAYS = from("2026-03-01", Unit.DAYS, "UTC");
    private static final long FIFTH_OF_MARCH = DAYS.midnight(LocalDate.of(2026, 3, 5));

    private static Periods from(String first, Unit unit, String zone) {
        return new Periods(unit, LocalDate.parse(first), Optional.empty(), ZoneId.of(zone));
    }

    private static List<String> keys(InputMapping mapping, Periods input, Optional<StoredPartition> reader) {
        return mapping.keys(input, reader, FIFTH_OF_MARCH);
    }

    @Test
    void aDayHasAsManyHoursAsItsClocksShow() {
        Periods hours = from("2026-01-01", Unit.HOURS, "Europe/Berlin");
        Periods days = from("2026-01-01", Unit.DAYS, "Europe/Berlin");

        List<String> spring = keys(InputMapping.MATCHING, hours, days.find("2026-03-29"));
        assertEquals(23, spring.size());
        assertEquals(List.of("2026-03-29T01+0100", "2026-03-29T03+0200"), spring.subList(1, 3));

        List<String> autumn = keys(InputMapping.MATCHING, hours, days.find("2026-10-25"));
        assertEquals(25, autumn.size());
        assertEquals(List.of("2026-10-25T02+0200", "2026-10-25T02+0100"), autumn.subList(2, 4));
    }

    @Test
    void aPeriodReadsEveryPeriodThatItOverlaps() {
        assertEquals(
                List.of("2026-03-02", "2026-03-03"),
                keys(
                        InputMapping.MATCHING,
                        DAYS,
                        from("2026-03-01", Unit.DAYS, "Asia/Tokyo").find("2026-03-03")));
        assertEquals(
                List.of("2026-03", "2026-04"),
                keys(
                        InputMapping.MATCHING,
                        from("2026-01-01", Unit.MONTHS, "UTC"),
                        from("2026-03-02", Unit.WEEKS, "UTC").find("2026-03-30")));
    }

    @Test
    void onlyPeriodsThatMakeUpOrContainTheReadersOwnFitIt() {
        Periods weeks = from("2026-03-02", Unit.WEEKS, "UTC");
        Periods months = from("2026-01-01", Unit.MONTHS, "UTC");
        assertFalse(InputMapping.MATCHING.readsBeyond(DAYS, weeks.find("2026-03-09")));
        assertFalse(InputMapping.MATCHING.readsBeyond(months, DAYS.find("2026-03-31")));
        assertTrue(InputMapping.MATCHING.readsBeyond(weeks, months.find("2026-04")));
        assertTrue(InputMapping.MATCHING.readsBeyond(
                DAYS, from("2026-03-01", Unit.DAYS, "Asia/Tokyo").find("2026-03-03")));
        assertFalse(new InputMapping(Kind.LAST, 6).readsBeyond(weeks, months.find("2026-04")));
    }

    @Test
    void aWindowEndsWithOrBeforeItsReaderAndNeverBeginsBeforeTheInput() {
        var lastThree = new InputMapping(Kind.LAST, 3);
        var previousTwo = new InputMapping(Kind.PREVIOUS, 2);
        assertEquals(List.of("2026-03-02", "2026-03-03", "2026-03-04"), keys(lastThree, DAYS, DAYS.find("2026-03-04")));
        assertEquals(List.of("2026-03-02", "2026-03-03"), keys(previousTwo, DAYS, DAYS.find("2026-03-04")));
        assertEquals(List.of("2026-03-01"), keys(lastThree, DAYS, DAYS.find("2026-03-01")));
        assertEquals(List.of(), keys(previousTwo, DAYS, DAYS.find("2026-03-01")));
    }

    @Test
    void aReaderWithoutAPeriodReadsOnlyPeriodsThatHaveEnded() {
        List<String> ended = List.of("2026-03-01", "2026-03-02", "2026-03-03", "2026-03-04");
        assertEquals(ended, keys(InputMapping.MATCHING, DAYS, Optional.empty()));
        assertEquals(ended, keys(InputMapping.MATCHING, DAYS, Optional.of(StoredPartition.named("eu"))));
        assertEquals(ended.subList(2, 4), keys(new InputMapping(Kind.LAST, 2), DAYS, Optional.empty()));
        assertEquals(ended.subList(0, 3), InputMapping.MATCHING.keys(DAYS, Optional.empty(), FIFTH_OF_MARCH - 1));
    }

    @Test
    void aPeriodOutsideTheInputNeedsKeysThatWillNeverExist() {
        Periods reader = from("2026-01-01", Unit.DAYS, "UTC");
        var twoDays = new Periods(Unit.DAYS, DAYS.first(), Optional.of(LocalDate.of(2026, 3, 2)), DAYS.zone());
        assertEquals(List.of("2026-02-28"), keys(InputMapping.MATCHING, twoDays, reader.find("2026-02-28")));
        assertEquals(List.of("2026-03-03"), keys(InputMapping.MATCHING, twoDays, reader.find("2026-03-03")));
        assertEquals(
                List.of("2026-03-01", "2026-03-02"),
                keys(new InputMapping(Kind.ALL, 0), twoDays, reader.find("2026-03-03")));
    }
}
