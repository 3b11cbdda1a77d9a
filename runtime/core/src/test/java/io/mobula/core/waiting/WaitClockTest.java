package io.mobula.core.waiting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WaitClockTest {
    private static final long SECOND = 1_000_000_000L;

    private final WaitClock clock = new WaitClock();

    @Test
    void onlyWaitsOfMoreThanFiveSecondsAreOverdue() {
        assertEquals(Set.of(), clock.overdue(List.of("a"), List.of(), 0));
        assertEquals(Set.of(), clock.overdue(List.of("a", "b"), List.of(), 4 * SECOND));
        assertEquals(Set.of("a"), clock.overdue(List.of("a", "b"), List.of(), 5 * SECOND));
        assertEquals(Set.of("b"), clock.overdue(List.of("b"), List.of(), 9 * SECOND));
        assertEquals(Set.of("b"), clock.overdue(List.of("a", "b"), List.of(), 10 * SECOND), "a began to wait anew");
    }

    @Test
    void theStartOfAProcessIsOverdueOnlyAfterAMinute() {
        List<String> both = List.of("a", "b");
        assertEquals(Set.of(), clock.overdue(both, both, 0));
        assertEquals(Set.of(), clock.overdue(both, both, 10 * SECOND));
        assertEquals(Set.of("a"), clock.overdue(both, List.of("b"), 11 * SECOND), "a has found no room");
        assertEquals(Set.of("a", "b"), clock.overdue(both, List.of("b"), 60 * SECOND));
    }

    @Test
    void theSameWaitIsToldAgainAfterGrowingPauses() {
        var told = new ArrayList<Long>();
        for (long second = 0; second <= 3 * 3_600; second += 5)
            if (clock.isReportDue("actors 1 cpu", second * SECOND)) told.add(second);
        assertEquals(List.of(0L, 60L, 300L, 1_260L, 4_860L, 8_460L), told);
        assertTrue(clock.isReportDue("tasks 1 cpu", 0), "another topic has pauses of its own");
        assertFalse(clock.isReportDue("tasks 1 cpu", 59 * SECOND));
    }
}
