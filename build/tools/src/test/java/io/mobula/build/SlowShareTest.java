package io.mobula.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SlowShareTest {
    private static final Duration SHARE = Duration.ofMinutes(6);

    private final List<Check> slow = IntStream.range(0, 30)
            .mapToObj(i -> Samples.slow(i < 10 ? "changed" : "other", "Slow" + i + "IT"))
            .toList();
    private final Times times = Samples.each(slow, Duration.ofMinutes(1));

    private List<Check> choose(long day) {
        return new SlowShare(times, SHARE).choose(slow, check -> check.module().equals("changed"), day);
    }

    @Test
    void theChangedModulesComeFirstAndAllOthersStillGetTheirTurn() {
        var seen = new HashSet<Check>();
        for (int day = 100; day < 110; day++) {
            List<Check> chosen = choose(day);
            assertEquals(SHARE, times.estimate(chosen));
            for (Check check : chosen.subList(0, 3)) assertEquals("changed", check.module());
            seen.addAll(chosen);
        }
        assertEquals(Set.copyOf(slow), seen);
    }

    @Test
    void withoutChangesTheWholeShareGoesInTurn() {
        assertEquals(
                Set.copyOf(slow.subList(3, 9)), Set.copyOf(new SlowShare(times, SHARE).choose(slow, _ -> false, 1)));
    }

    @Test
    void aCheckThatIsLongerThanTheShareRunsOnItsDayAfterTheHalfOfTheChangedModules() {
        times.byName().put(slow.getFirst().name(), Duration.ofMinutes(9));
        assertEquals(List.of(slow.get(1), slow.get(2), slow.get(3), slow.getFirst()), choose(0));
        assertFalse(choose(1).contains(slow.getFirst()));
    }

    @Test
    void aCheckWithoutARecordedTimeGetsItsTurn() {
        times.byName().remove(slow.getFirst().name());
        assertTrue(choose(0).contains(slow.getFirst()));
    }

    @Test
    void theLastLinesCountWhatIsLeftOut() {
        assertEquals(
                List.of("NOT RUN: 24 of 30 checks of a slow part: ./mobula verify --part console"),
                new LeftOut(choose(9)).describeAll(slow));
    }
}
