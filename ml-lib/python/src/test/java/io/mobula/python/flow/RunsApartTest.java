package io.mobula.python.flow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.python.Python;
import io.mobula.python.PythonProject;
import io.mobula.python.worker.PythonWorker;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunStore;
import io.mobula.run.record.RecordJournal;
import io.mobula.workflow.Signal;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A task sees the files and the globals of its own run, and nothing that another run has left. */
@Timeout(120)
class RunsApartTest {
    private static final Path FOLDER = Path.of("src/test/resources/runs");
    private static final PythonProject CODE = Python.project(FOLDER, "python3");

    @TempDir
    private Path folder;

    private Mobula connect(String home) {
        return Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve(home)));
    }

    private static String log(Mobula mobula, String run) {
        var text = new StringBuilder();
        var _ = new RunStore(RecordJournal.of(RunStorage.of(mobula))).events(run, 0, event -> {
            if (event instanceof RunEvent.Printed printed) text.append(printed.text());
        });
        return text.toString();
    }

    @Test
    void eachRunBeginsWithTheUploadedFilesAlsoIfAnotherHadItsId() {
        for (String home : List.of("one", "one", "other"))
            try (Mobula mobula = connect(home)) {
                Object prices = Workflows.on(mobula)
                        .start(CODE.workflow("apart:prices"), Map.of())
                        .result();
                assertEquals(List.of(600L, 1200L), prices);
            }
    }

    @Test
    void aCacheServesTheTasksOfItsOwnRunOnly() throws IOException {
        Map<String, Object> input =
                Map.of("path", Files.writeString(folder.resolve("rate"), "1").toString());
        try (Mobula mobula = connect("home")) {
            for (String rate : List.of("1", "1+"))
                assertEquals(
                        List.of(rate, rate),
                        Workflows.on(mobula)
                                .start(CODE.workflow("apart:rates"), input)
                                .result());
        }
    }

    @Test
    void aCodeReplayHasTheSamePathsAndDoesNotRepeatItsLines() {
        try (Mobula first = connect("home")) {
            var run = Workflows.on(first).startOnce("key", CODE.workflow("apart:talking"), Map.of());
            while (run.steps().stream().noneMatch(step -> step.path().equals("go")))
                LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
        }
        try (Mobula second = connect("home")) {
            var run = Workflows.on(second).startOnce("key", CODE.workflow("apart:talking"), Map.of());
            run.send(Signal.of("go", String.class), "now");

            assertEquals(600L, run.result());
            assertEquals("WARNING:root:before\nbetween\nafter\n", log(second, run.id()));
        }
    }

    @Test
    void theSettingsOfAProgramReachItsTasks() throws IOException {
        Path project = Files.createDirectory(folder.resolve("project"));
        Files.copy(FOLDER.resolve("apart.py"), project.resolve("apart.py"));
        Files.writeString(project.resolve(".mobula-program.json"), """
                {"env": {"STAGE": "prod"}, "secrets": {"KEY": "shop-key"}, "unset": ["HOME"], "logLevel": 20}""");
        try (Mobula mobula = connect("home")) {
            mobula.secrets().set("shop-key", "twelve-chars");
            var run = Workflows.on(mobula).start(Python.project(project).workflow("apart:shown"), Map.of());

            assertEquals(Arrays.asList("prod", 12L, null, null), run.result());
            assertEquals("INFO:apart:a line for the curious\n", log(mobula, run.id()));
        }
    }

    @Test
    void aTaskHasTheGlobalsThatItsWorkflowHasChanged() throws IOException {
        Path project = Files.createDirectory(folder.resolve("project"));
        Files.writeString(project.resolve("config.py"), "RATE = 1\nSIZE = 1");
        Files.writeString(project.resolve("tasks.py"), """
                import config
                def rate(): return config.RATE
                def size(): return config.SIZE
                """);
        Files.writeString(project.resolve("job.py"), """
                import config, mobula, tasks
                config.RATE = 5
                def own_rate(): return config.RATE
                @mobula.workflow
                def flow(w):
                    before = [w.task("rate", tasks.rate), w.task("own", own_rate), w.task("a", tasks.size)]
                    config.SIZE = 7
                    return before + [w.task("b", tasks.size)]
                """);
        try (Mobula mobula = connect("home")) {
            var run = Workflows.on(mobula)
                    .start(Python.project(project, "python3").workflow("job:flow"), Map.of());

            assertEquals(List.of(5L, 5L, 1L, 7L), run.result());
        }
    }

    @Test
    void aFileThatATaskKeepsOpenHasItsTextWhenTheTaskEnds() throws Exception {
        for (String name : List.of("first", "second")) {
            CODE.function("apart:note").call(Void.class, folder.resolve(name).toString());
            assertEquals("kept", Files.readString(folder.resolve(name)));
        }
    }

    @Test
    void anActorHasItsOwnCopyAndCompletesItsOpenFilesAtItsEnd() throws Exception {
        for (int actor = 0; actor < 2; actor++)
            try (var worker = PythonWorker.keeping(CODE.source(), "apart:Packer", folder.toString())) {
                assertEquals(600L, worker.call(long.class, ".double"));
            }

        try (var text = new GZIPInputStream(Files.newInputStream(folder.resolve("a.gz")));
                var zip = new ZipFile(folder.resolve("a.zip").toFile())) {
            assertEquals("kept", new String(text.readAllBytes(), UTF_8));
            assertNotNull(zip.getEntry("a"));
        }
    }
}
