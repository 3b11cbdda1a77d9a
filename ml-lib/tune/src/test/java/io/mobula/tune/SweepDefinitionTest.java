package io.mobula.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.tune.Sweeps.Config;
import io.mobula.tune.Sweeps.Epoch;
import io.mobula.tune.setup.Options;
import io.mobula.tune.state.SweepDefinition;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A saved sweep resumes only if these texts are those that it has stored. */
class SweepDefinitionTest {
    private static String text(Scheduler scheduler) {
        var objective = new Objective<>(Epoch::score, Objective.Direction.MAXIMIZE);
        var options = new Options<>(SearchSpace.of(Config.class), objective, PackageAccess.INSTANCE);
        return SweepDefinition.of(options.with(o -> o.scheduler = scheduler)).get("scheduler");
    }

    private interface Lenient extends Scheduler {
        @Override
        default Decision afterReport(Standing trial, Standings sweep) {
            return Decision.CONTINUE;
        }
    }

    private enum Preset implements Lenient {
        Gentle
    }

    private static final class Handmade implements Lenient {}

    @SuppressWarnings("ArrayRecordComponent") // users may write one
    private record Settings(Duration time, char mark, boolean isOn, int[] rungs, Set<String> names, Preset preset)
            implements Lenient {}

    @Test
    void eachBuiltInSchedulerHasAllItsSettings() {
        Map.of(
                        Scheduler.fifo(), "fifo",
                        Scheduler.asha(27, 2, 3), "asha(27, 2, 3)",
                        Scheduler.asha(16).eager(), "asha(16, 1, 4).eager()",
                        Scheduler.asha(16).asynchronous(), "asha(16, 1, 4).asynchronous()",
                        Scheduler.medianStopping(2, 5), "medianStopping(2, 5)",
                        Scheduler.hyperBand(27), "hyperBand(27, 1, 3)",
                        Scheduler.populationBased(9, 3, "rate"), "populationBased(9, 3, (rate))")
                .forEach((scheduler, text) -> assertEquals(text, text(scheduler)));
    }

    @Test
    void aSchedulerOfTheUserHasOnlyTextsThatAreTheSameInEachJvm() {
        assertEquals(
                "settings(PT1M, x, true, (1, 4), ?, Gentle)",
                text(new Settings(Duration.ofMinutes(1), 'x', true, new int[] {1, 4}, Set.of("a"), Preset.Gentle)));
        assertEquals("gentle", text(Preset.Gentle));
        assertEquals("handmade", text(new Handmade()));
        assertEquals("?", text(new Lenient() {}));
        assertEquals("?", text((_, _) -> Scheduler.Decision.STOP));
    }
}
