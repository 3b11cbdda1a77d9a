package io.mobula.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class JobCommandsTest extends CommandTests {
    @Test
    void aDetachedSubmitPrintsTheIdAlone() throws IOException {
        assertEquals(0, asked("submit", "app.jar", "--detach", "--driver-heap", "1g", "x", "--", "--y", "-z"));
        assertEquals("job-1\n", out.toString());
        assertTrue(
                err.toString().contains("app runs on left. To see its output, run: mobula logs job-1 --follow"),
                err.toString());
        assertEquals(List.of("x", "--y", "-z"), jobs.submitted.getFirst().arguments());
        assertEquals(1L << 30, jobs.submitted.getFirst().jvm().heapBytes().orElseThrow());
    }

    @Test
    void jobsAreListedForPeopleAndForPrograms() throws IOException {
        assertEquals(0, asked("jobs", "--all"));
        assertTrue(out.toString().contains("job-1  app   SUCCEEDED  left"), out.toString());
        out.getBuffer().setLength(0);
        assertEquals(0, asked("jobs", "--json"));
        assertTrue(out.toString().contains("\"jobs\" : [ ]"), out.toString());
    }

    @Test
    void anIncompleteTableOfJobsIsPrintedAndFails() throws IOException {
        jobs.silent = List.of("right");
        assertEquals(1, asked("jobs", "--all"));
        assertTrue(out.toString().contains("job-1"), out.toString());
        assertTrue(err.toString().contains("No answer from right"), err.toString());
        assertEquals(1, asked("list", "jobs"));
    }

    @Test
    void aJobThatIsNotThereCannotBeStopped() throws IOException {
        assertEquals(1, asked("stop", "other"));
        assertTrue(err.toString().contains("No job has the name or id other."), err.toString());
        assertEquals(0, asked("stop", "app"));
        assertTrue(out.toString().contains("job-1 succeeded after 2s"), out.toString());
    }
}
