package io.mobula.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterCommandsTest extends CommandTests {
    @Test
    void initMakesAClusterOnce() {
        assertEquals(0, run("cluster", "init", "--dir", dir.resolve("c").toString()));
        assertTrue(out.toString().startsWith("Created cluster "), out.toString());
        assertEquals(1, run("cluster", "init", "--dir", dir.resolve("c").toString()));
        assertTrue(
                err.toString().startsWith("mobula: " + dir.resolve("c") + " already contains a cluster."),
                err.toString());
        assertFalse(err.toString().contains("\tat "), err.toString());
    }

    @Test
    void aConfigurationErrorIsPrintedWithoutStackTrace() throws Exception {
        Path file = Files.writeString(dir.resolve("n.conf"), "mobula.node.prot = 1\n");
        assertEquals(2, run("node", "--config", file.toString()));
        assertTrue(
                err.toString().contains(file + ":1: node.prot is not a setting. Did you mean node.port?"),
                err.toString());
        assertFalse(err.toString().contains("\tat "), err.toString());
    }

    @Test
    void theLauncherIsToldWhichJvmTheSettingsOfANodeAskFor() throws IOException {
        Path said = dir.resolve("command");
        assertEquals(2, run("node", "--set", "node.heap=much", "--command-to", said.toString()));
        assertFalse(Files.exists(said));
        String[] settings = {"--set", "node.heap=2 GiB", "--set", "node.data-dir=" + dir.resolve("a folder")};
        assertEquals(
                0,
                run("node", settings[0], settings[1], settings[2], settings[3], "--command-to", said.toString()),
                err::toString);
        List<String> command = List.of(Files.readString(said).split("\0"));
        assertTrue(command.contains("-Xmx2048m"), command.toString());
        assertEquals(List.of(settings), command.subList(command.indexOf(NodeMain.class.getName()) + 1, command.size()));
        assertEquals("", out.toString());
    }

    @Test
    void aNodeIsStartedWithItsSettingsAndClosed() {
        assertEquals(
                0, run("node", "--set", "node.name=left", "--set", "node.port=7400", "--set", "node.data-dir=" + dir));
        assertEquals("left (node-1.1) is up at h:7400\nclosed\n", out.toString());
    }

    @Test
    void optionsForOneMachineDoNotFitHosts() {
        for (String option : List.of("--nodes=2", "--foreground"))
            assertEquals(2, run("cluster", "up", "--hosts", "-a", option, "--dir", dir.toString()));
        assertTrue(err.toString().contains("--foreground does not fit a cluster on hosts"), err.toString());
        assertEquals(1, run("cluster", "up", "--hosts", "-a", "--dir", dir.toString()));
        assertTrue(err.toString().contains("'-a' is not a host"), err.toString());
        assertEquals(2, run("cluster", "down", "--hosts", "a", "--dir", dir.toString()));
    }

    @Test
    void anAutoscalerForSlurmAsksForAnAllocation() {
        assertEquals(1, run("autoscale", "--provider", "slurm", "--max", "1", "--dir", dir.toString()));
        assertTrue(err.toString().contains("No allocation runs a cluster"), err.toString());
    }

    @Test
    void downWithoutAClusterIsNoFailure() {
        assertEquals(0, run("cluster", "down", "--dir", dir.toString()));
        assertEquals("No cluster runs from " + dir + ".\n", out.toString());
    }

    @Test
    void simPassesItsSeedsAndItsExitCode() {
        assertEquals(1, run("sim", "--seeds", "3", "--seed", "9"));
        assertEquals("3 seeds from 9\n", out.toString());
    }

    @Test
    void simRefusesASizeThatItCannotRun() {
        assertEquals(1, run("sim", "--nodes", "3", "--drivers", "3001"));
        assertTrue(err.toString().contains("--drivers 3001 is out of range. Pass 1 to 3000."), err.toString());
    }
}
