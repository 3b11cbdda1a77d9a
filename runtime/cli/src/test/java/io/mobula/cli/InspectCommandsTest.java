package io.mobula.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.cli.text.Console;
import io.mobula.report.ClusterStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class InspectCommandsTest extends CommandTests {
    @Test
    void statusIsATableForPeople() throws Exception {
        Files.writeString(dir.resolve("token"), "secret\n");
        assertEquals(0, run("status", "--address", "h:7400", "--dir", dir.toString()));
        assertEquals("""

              Cluster 3f2a  1 node, 1.5 of 4 CPUs in use

              NODE  ID   ADDRESS  ROLE      CPUS          STORE  RUNNING  QUEUED  UPTIME
              left  1.2  h:7400   control  1.5/4  100 KiB/1 GiB        3    1200   1m 5s

              DRIVER    NAME   HOME  CONNECTED
              driver-7  sweep  left         5s

            """, out.toString());
    }

    @Test
    void statusIsJsonForPrograms() throws Exception {
        Files.writeString(dir.resolve("token"), "secret\n");
        assertEquals(0, run("status", "--json", "--address", "h:7400", "--dir", dir.toString()));
        assertTrue(out.toString().contains("\"tasksQueued\" : 1200"), out.toString());
    }

    @Test
    void withoutAClusterStatusSaysHowToStartOne() throws Exception {
        Files.writeString(dir.resolve("token"), "secret\n");
        assertEquals(1, run("status", "--dir", dir.toString()));
        assertTrue(err.toString().contains("Start a cluster with `mobula cluster up`"), err.toString());
    }

    @Test
    void listsSayHowMuchTheyLeaveOut() throws IOException {
        assertEquals(1, asked("list", "tasks"));
        assertTrue(
                out.toString().contains("00112233  fit   driver-7  left  RUNNING    1   12s      -"), out.toString());
        assertTrue(out.toString().contains("… 900 more: add --limit 901"), out.toString());
        assertEquals("mobula: No answer from right, driver-8: their entries are missing.\n", err.toString());
    }

    @Test
    void anIncompleteListInJsonSucceedsWithAWarning() throws IOException {
        assertEquals(0, asked("list", "tasks", "--json", "--node", "right"));
        assertTrue(out.toString().contains("\"total\" : 901"), out.toString());
        assertTrue(err.toString().contains("No answer from right: its entries are missing."), err.toString());
    }

    @Test
    void aListIsShownAsJson() throws IOException {
        assertEquals(0, asked("list", "objects", "--json"));
        assertTrue(out.toString().contains("\"bytes\" : 3145728"), out.toString());
    }

    @Test
    void actorsJobsAndNodesAreFiltered() throws IOException {
        assertEquals(0, asked("list", "actors", "--state", "alive", "--name", "hit"));
        assertTrue(out.toString().contains("hits"), out.toString());
        assertEquals(0, asked("list", "jobs", "--state", "failed"));
        assertTrue(out.toString().contains("No jobs."), out.toString());
        assertEquals(0, asked("list", "nodes", "--node", "left"));
        assertTrue(out.toString().contains("1.5/4"), out.toString());
    }

    @Test
    void aListOfTheWorkOfAnUnknownNodeFails() throws IOException {
        assertEquals(0, asked("list", "nodes", "--node", "left"));
        assertEquals("", err.toString());
        assertEquals(0, asked("list", "nodes", "--node", "lfet"));
        assertEquals(1, asked("list", "actors", "--node", "lfet", "--json"));
        assertTrue(err.toString().contains("The cluster has no node lfet. Its nodes are left."), err.toString());
    }

    @Test
    void anInvalidListRequestIsWrongUsage() throws IOException {
        assertEquals(2, asked("list", "workers"));
        assertTrue(
                err.toString()
                        .contains(
                                "There is no list of workers. Pass one of: tasks, actors, objects, nodes, jobs, placement-groups."),
                err.toString());
        assertEquals(2, asked("list", "objects", "--state", "x"));
        assertTrue(
                err.toString().contains("--state cannot filter a list of objects. Possible filters: --job, --node."),
                err.toString());
        assertEquals(2, asked("list", "jobs", "--state", "finished"));
        assertTrue(err.toString().contains("finished is not a state of jobs. The states are RUNNING,"), err.toString());
        assertEquals(2, asked("logs", "--tail", "-1"));
        assertEquals(2, asked("memory", "--top", "-1"));
        assertEquals(2, asked("drain", "left", "--undo", "--deadline", "1m"));
        assertEquals(2, asked("list", "tasks", "--limit", "0"));
        assertEquals(2, asked("events", "--since", "yesterday"));
    }

    @Test
    void eventsAreShownWithTheirSource() throws IOException {
        assertEquals(0, asked("events"));
        assertTrue(
                out.toString().contains("  ERROR    left      right (node-2.1) died: it was silent"), out.toString());
    }

    @Test
    void controlCharactersInAnEventAreEscaped() throws IOException {
        assertEquals(0, asked("events"));
        assertTrue(out.toString().contains("actor a\\nb\\u001b[2J started"), out.toString());
    }

    @Test
    void aTimelineIsWrittenWhereItIsWanted() throws IOException {
        Path file = dir.resolve("trace.json");
        assertEquals(0, asked("timeline", "-o", file.toString()));
        assertTrue(Files.readString(file).contains("\"ts\":1000"), Files.readString(file));
        assertTrue(out.toString().contains("trace.json: 1 span of 1 node."), out.toString());
        assertTrue(
                err.toString().contains("left has deleted its oldest 5 entries; the timeline has its latest 1."),
                err.toString());
    }

    @Test
    void stackPrintsRunningThreadsFirstAndEqualStacksOnce() throws IOException {
        assertEquals(0, asked("stack", "left", "--job", "driver-7"));
        assertEquals("""
                Threads of left for driver-7

                worker  RUNNABLE
                    at Fit.step
                    at Fit.run

                idle-1, idle-2  WAITING on Queue@1
                    at Pool.take
                """, out.toString());
    }

    @Test
    void statusShowsObjectsOnDiskIfThereAreAny() {
        var node = new ClusterStatus.Node(
                "left",
                1,
                2,
                "h:7400",
                true,
                1.5,
                4,
                100 * 1024,
                1L << 30,
                5 << 20,
                3,
                1,
                1,
                "",
                Optional.empty(),
                "0.1.0",
                List.of());
        StatusReport.print(new ClusterStatus("3f2a", List.of(node), List.of()), Console.plain(out, err));
        assertTrue(out.toString().contains("100 KiB/1 GiB + 5 MiB on disk"), out.toString());
    }

    @Test
    void memoryIsShownByNodeAndByObject() throws IOException {
        assertEquals(0, asked("memory"));
        String shown = out.toString();
        for (String part : List.of(
                "left",
                "12 MiB/1 GiB",
                "2, 12 MiB",
                "1, 5 MiB",
                "arena in /dev/shm",
                "right (no answer)",
                "7c@driver-7#3",
                "fit",
                "this process",
                "left: 3 puts and fetches wait for free memory",
                "left: 1 object could not be read back from disk"))
            assertTrue(shown.contains(part), () -> part + " is missing in " + shown);
    }

    @Test
    void memoryIsShownAsJson() throws IOException {
        assertEquals(0, asked("memory", "--json", "--top", "0"));
        assertTrue(out.toString().contains("\"spilled\" : {"), out.toString());
        assertTrue(out.toString().contains("\"top\" : [ ]"), out.toString());
    }

    @Test
    void actorsAreListed() throws IOException {
        assertEquals(0, asked("actors"));
        assertTrue(out.toString().contains("a-1    hits  Counter  ALIVE  left"), out.toString());
    }
}
