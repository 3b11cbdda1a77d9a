package io.mobula.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.cli.cluster.Supervisor.Condition;
import io.mobula.cli.cluster.Supervisor.Launch;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SupervisorTest {
    @TempDir
    private Path dir;

    @Test
    void aNodeThatCannotBeStartedAgainStopsNoOther() throws Exception {
        var said = new ArrayList<String>();
        Path shell = Files.createSymbolicLink(dir.resolve("java"), Path.of("/bin/sh"));
        var supervisor =
                new Supervisor(new RestartBudget(1, Duration.ofHours(1), List.of()), System::nanoTime, said::add);
        try {
            supervisor.start(List.of(
                    launch("node-1", "/bin/cat"),
                    launch("node-2", shell.toString(), "-c", "rm " + shell + "; exit 3")));
            while (supervisor.ends().isEmpty())
                assertEquals(Condition.WATCHING, supervisor.pump(Duration.ofSeconds(60)));
            assertEquals(Set.of("node-1"), supervisor.pids().keySet());
            assertEquals("node-2 ended with exit code 3; restart 1 of 1", said.getFirst());
            assertTrue(said.get(1).startsWith("Cannot start the process of node-2: "), said.toString());
        } finally {
            supervisor.stopAll();
        }
    }

    @Test
    void aRestartCanHaveAnotherCommand() throws Exception {
        var supervisor = new Supervisor(RestartBudget.NONE, System::nanoTime, _ -> {});
        Path ran = dir.resolve("ran");
        supervisor.setBeforeRestart(last -> new Launch(last.name(), List.of("touch", ran.toString()), last.log()));
        try {
            supervisor.start(List.of(launch("node-1", "/bin/sh", "-c", "exit 75")));
            while (supervisor.ends().isEmpty()) supervisor.pump(Duration.ofSeconds(60));

            assertTrue(Files.exists(ran));
        } finally {
            supervisor.stopAll();
        }
    }

    private Launch launch(String name, String... command) {
        return new Launch(name, List.of(command), new RollingLog(dir.resolve(name + ".log"), 1_000));
    }
}
