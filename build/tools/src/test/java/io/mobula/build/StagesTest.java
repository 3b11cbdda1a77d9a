package io.mobula.build;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.build.Stages.AfterFailure;
import io.mobula.build.Stages.Background;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class StagesTest {
    private static final Work PASSES = () -> Command.of("true").run();
    private static final Work FAILS = () -> Command.of("false").run();

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    private Stages stages(AfterFailure afterFailure) {
        return new Stages(afterFailure, new PrintStream(printed, true, UTF_8));
    }

    /** The rows of the summary, without their times. */
    private List<String> rows() {
        return printed.toString(UTF_8)
                .lines()
                .filter(line -> line.startsWith("  "))
                .map(line -> line.replaceAll("[\\d.]+ s$", "").strip().replaceAll(" +", " "))
                .toList();
    }

    @Test
    void aFailureSkipsTheLaterStagesButWaitsForWorkThatHasBegun() {
        Stages stages = stages(AfterFailure.SKIP);
        Background begun = stages.start(PASSES);
        stages.run("first", FAILS);
        Background late = stages.start(FAILS);
        stages.run("second", PASSES);
        stages.join("begun", begun);
        stages.join("late", late);

        assertEquals(1, assertThrows(Failure.class, stages::finish).exitCode());
        assertEquals(List.of("FAIL first", "skip second", "ok begun", "skip late"), rows());
    }

    @Test
    void aFailureInTheBackgroundFailsTheWholeEvenIfTheLastStagePasses() {
        Stages stages = stages(AfterFailure.CONTINUE);
        stages.join("beside", stages.start(FAILS));
        stages.run("last", PASSES);

        assertThrows(Failure.class, stages::finish);
        assertEquals(List.of("FAIL beside", "ok last"), rows());
    }

    @Test
    void theSummaryRepeatsTheFailedTests() {
        Stages stages = stages(AfterFailure.SKIP);
        stages.run("tests", () -> {
            stages.printOfMaven("[ERROR]   SweepTest.findsTheBest:12 expected: <1>");
            stages.printOfMaven("[INFO] Finished");
            FAILS.run();
        });
        printed.reset();

        assertThrows(Failure.class, stages::finish);
        assertTrue(printed.toString(UTF_8).contains("<1>\n1 of 1 stages failed"), printed.toString(UTF_8));
    }

    @Test
    void theDayInUtcChoosesThePart() {
        assertEquals(Part.DELIVERY, Part.at(Instant.parse("2027-01-07T23:59:59Z")));
        assertEquals(Part.MACHINES, Part.at(Instant.parse("2027-01-08T00:00:00Z")));
    }
}
