package io.mobula.controlapi.progress;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.report.Load;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TimeLeftTest {
    private static String left(JobSketch job) {
        TimeLeft left = TimeLeft.of(job.figures());
        return left.millis()
                .map(millis -> Math.round(millis / 1e3) + " s")
                .or(left::unknownBecause)
                .orElse("nothing");
    }

    private static JobSketch started() {
        return new JobSketch().passes(20, 8, 100).ended("read", 1_000, 0.08).ended("fit", 8, 10);
    }

    @Test
    void eachNameCountsWithItsOwnTime() {
        assertEquals("110 s", left(started().notBegun("read", 1_000).notBegun("fit", 80)));
    }

    @Test
    void runningTasksHaveDoneAPartOfTheirWork() {
        assertEquals("100 s", left(started().running("fit", 5).running("fit", 5).notBegun("fit", 79)));
    }

    @Test
    void thereIsNoEstimateWithoutFigures() {
        assertEquals("nothing", left(started()));
        assertEquals("No task of test has ended yet", left(started().notBegun("test", 5)));
        assertEquals(
                "The last tasks take longer than the others", left(started().running("fit", 19)));
        assertEquals("No task computes", left(started().passes(20, 0, 5).notBegun("fit", 5)));
        assertEquals(
                "The program still submits tasks",
                left(started().passes(1, new Load(8, 0, 0, 8, 9, 3, 0, 0, 0)).notBegun("fit", 5)));
    }

    @Test
    void theSlowStartOfALargeJobGivesNoEstimate() {
        String tooEarly = "Too little has ended for an estimate";
        assertEquals(
                tooEarly,
                left(new JobSketch().passes(5, 8, 9).ended("fit", 8, 4).notBegun("fit", 800)));
        assertEquals(
                "400 s",
                left(new JobSketch().passes(40, 8, 9).ended("fit", 80, 4).notBegun("fit", 800)));
        assertEquals(tooEarly, left(started().map(8, Optional.of(1_000L), 5)));
    }

    @Test
    void aMapIsEstimatedByItsItems() {
        assertEquals("60 s", left(started().map(250, Optional.of(1_000L), 20)));
        assertEquals("No item has ended yet", left(started().map(0, Optional.of(1_000L), 20)));
        assertEquals(
                "The input of the map does not tell its size", left(started().map(250, Optional.empty(), 20)));
    }
}
