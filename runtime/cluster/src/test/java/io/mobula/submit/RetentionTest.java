package io.mobula.submit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.Project;
import io.mobula.api.spi.ProjectName;
import io.mobula.submit.Retention.Finished;
import io.mobula.submit.Retention.Limit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RetentionTest {
    private static final List<Finished> THREE = List.of(job("old", 1, 10), job("new", 3, 10), job("middle", 2, 10));

    @Test
    void theOldestBeyondTheCountAreForgotten() {
        assertEquals(List.of("middle", "old"), Retention.forgotten(THREE, new Limit(1, 1_000)));
        assertEquals(List.of(), Retention.forgotten(THREE, new Limit(3, 1_000)));
    }

    @Test
    void theOldestBeyondTheBytesAreForgotten() {
        assertEquals(List.of("old"), Retention.forgotten(THREE, new Limit(100, 29)));
    }

    @Test
    void theNewestStaysHoweverLargeItIs() {
        assertEquals(List.of("middle", "old"), Retention.forgotten(THREE, new Limit(100, 1)));
    }

    @Test
    void aBusyProjectLosesItsOwnJobsUntilAllHaveTheRatioOfTheirWeights() {
        var sales = new Project(new ProjectName("sales"), "", 2, Project.Quota.NONE);
        var jobs = new ArrayList<Finished>();
        for (int i = 1; i <= 4; i++) {
            jobs.add(new Finished("sales-" + i, sales, Instant.ofEpochSecond(i), 10));
            jobs.add(job("busy-" + i, 100 + i, 10));
        }

        assertEquals(List.of("busy-2", "busy-1"), Retention.forgotten(jobs, new Limit(6, 1_000)));
        assertEquals(
                List.of("busy-3", "busy-2", "busy-1", "sales-2", "sales-1"),
                Retention.forgotten(jobs, new Limit(100, 30)));
    }

    private static Finished job(String id, long atSecond, long bytes) {
        return new Finished(id, Project.named(ProjectName.DEFAULT), Instant.ofEpochSecond(atSecond), bytes);
    }
}
