package io.mobula.controlapi.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.Project;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.RunStorage;
import io.mobula.cli.Main;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.cluster.JvmCommand;
import io.mobula.discovery.ClusterFiles;
import io.mobula.discovery.SupervisorState;
import io.mobula.serve.Serve;
import io.mobula.system.FileTrees;
import io.mobula.workflow.Run;
import io.mobula.workflow.Signal;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Backs up three control nodes under load, deletes them, and restores three others with the commands of a user. */
@Tag("drill")
@Tag("slow")
class BackupDrillProcessIT {
    private static final Signal<Integer> GO = Signal.of("go", Integer.class);
    private static final int ROWS = 5_000;
    private static final Workflow<Integer, Integer> LOAD = Workflow.define("load", (w, n) -> {
        var rows = w.task("rows", () -> IntStream.range(n.get(), n.get() + ROWS).toArray()); // a durable value
        var go = w.signal(GO);
        return w.task("last", () -> rows.get()[ROWS - 1] + go.get());
    });

    record Text(String text) {}

    record Model(String weights) {
        Text answer(Text request) {
            return new Text(request.text() + weights.length());
        }
    }

    private record Acknowledged(String project, String run, int input) {}

    @TempDir
    Path folder;

    private final Queue<Acknowledged> acknowledged = new ConcurrentLinkedQueue<>();
    private volatile boolean loading = true;

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void everyAcknowledgedRunOfEveryProjectIsRestoredAndFinishes() throws Exception {
        Path saved = folder.resolve("saved");
        Path restored = folder.resolve("restored");
        String backups = folder.resolve("backups").toString();
        List<Acknowledged> before;
        try (var _ = up(saved)) {
            try (Mobula mobula = connect(saved, "default")) {
                RunStorage.of(mobula).projects().create(Project.named(new ProjectName("sales")));
            }
            before = backUpUnderLoad(saved, backups);
        }
        Path token = Files.move(saved.resolve("token"), folder.resolve("token"));
        FileTrees.delete(saved);

        mobula(restored, "backup", "restore", backups, "--token-file", token.toString());
        try (var _ = up(restored)) {
            // The other control nodes have received both logs.
            Path first = new ClusterFolder(restored).nodeData("node-1");
            for (String node : List.of("node-2", "node-3"))
                try (var groups = Files.list(first.resolveSibling(node).resolve("control/raft"))) {
                    assertEquals(2, groups.count());
                }
            for (String project : List.of("default", "sales")) finishRuns(restored, project, before);
            assertServes(restored);
        }
        System.out.printf("Drill, backup under load: all %d acknowledged runs have finished%n", before.size());
    }

    private List<Acknowledged> backUpUnderLoad(Path dir, String backups) throws Exception {
        try (Mobula main = connect(dir, "default");
                Mobula sales = connect(dir, "sales");
                var threads = Executors.newCachedThreadPool()) {
            main.secrets().set("key", "key of default");
            sales.secrets().set("key", "key of sales");
            deploy(main, "w".repeat(2_000_000));
            List<Future<?>> loads = List.of(
                    threads.submit(() -> startRuns(main, "default")), threads.submit(() -> startRuns(sales, "sales")));
            try {
                while (acknowledged.size() < 200 && loads.stream().noneMatch(Future::isDone)) Thread.sleep(50);
                List<Acknowledged> before = List.copyOf(acknowledged);
                mobula(dir, "backup", "create", backups);
                assertTrue(acknowledged.size() > before.size(), "runs start during the backup");
                return before;
            } finally {
                loading = false;
                for (Future<?> load : loads) load.get();
            }
        }
    }

    private static void deploy(Mobula mobula, String weights) {
        try (Serve serve = Serve.on(mobula)) {
            serve.deployment("model", Model.class)
                    .post("/model", Text.class, Model::answer)
                    .deploy(() -> new Model(weights));
            serve.keep();
        }
    }

    /** Runs with an even input get their signal before the backup. */
    private void startRuns(Mobula mobula, String project) {
        for (int n = 0; loading; n++) {
            Run<Integer> run = Workflows.on(mobula).start(LOAD, n);
            if (n % 2 == 0) run.send(GO, 1);
            acknowledged.add(new Acknowledged(project, run.id(), n));
            LockSupport.parkNanos(100_000_000);
        }
    }

    private static void finishRuns(Path dir, String project, List<Acknowledged> runs) {
        try (Mobula mobula = connect(dir, project)) {
            assertEquals("key of " + project, mobula.secrets().read("key").reveal());
            for (Acknowledged one : runs) {
                if (!one.project.equals(project)) continue;
                Run<Integer> run = Workflows.on(mobula).find(LOAD, one.run).orElseThrow();
                if (one.input % 2 != 0) run.send(GO, 1);
                assertEquals(one.input + ROWS, run.result());
            }
        }
    }

    private static void assertServes(Path dir) throws IOException, InterruptedException {
        try (Mobula mobula = connect(dir, "default");
                Serve serve = Serve.on(mobula).http(0);
                var http = HttpClient.newHttpClient()) {
            var request = HttpRequest.newBuilder(serve.uri().resolve("/model"))
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString("{\"text\":\"n=\"}"))
                    .build();
            for (int i = 0;
                    i < 120
                            && http.send(request, HttpResponse.BodyHandlers.discarding())
                                            .statusCode()
                                    != 200;
                    i++) Thread.sleep(500);
            assertEquals(
                    "{\"text\":\"n=2000000\"}",
                    http.send(request, HttpResponse.BodyHandlers.ofString())
                            .body()
                            .strip());
        }
    }

    private static Mobula connect(Path dir, String project) {
        String address =
                SupervisorState.read(ClusterFiles.in(dir)).orElseThrow().livingAddress();
        return Mobula.connect(ConnectOptions.to(address).withDirectory(dir).withProject(project));
    }

    private static Closeable up(Path dir) throws IOException {
        Process supervisor = start(
                dir,
                "cluster",
                "up",
                "--foreground",
                "--until-stdin-ends",
                "--nodes=3",
                "--control=3",
                "--cpus=2",
                "--set=api.port=off",
                "--set=control.node-timeout=20s",
                "--set=node.flags=[\"-XX:TieredStopAtLevel=1\", \"-Dtests.without-executors=true\"]");
        var output = new StringJoiner("\n");
        assertTrue(
                supervisor.inputReader().lines().peek(output::add).anyMatch(line -> line.contains("Stop it: ")),
                output::toString);
        return () -> {
            supervisor.getOutputStream().close();
            supervisor.onExit().join();
        };
    }

    private static void mobula(Path dir, String... arguments) throws IOException, InterruptedException {
        Process command = start(dir, arguments);
        String output = command.inputReader().readAllAsString();
        assertEquals(0, command.waitFor(), output);
    }

    /** The nodes lack the classes of this test, so the restored ones must take them from the backup. */
    private static Process start(Path dir, String... arguments) throws IOException {
        String classes = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.matches(".*(test-classes/?|-tests\\.jar)"))
                .collect(Collectors.joining(File.pathSeparator));
        String product = System.getProperty("tests.product", classes);
        var command = new ArrayList<>(JvmCommand.small(product).running(Main.class.getName(), List.of(arguments)));
        command.addAll(List.of("--dir", dir.toString()));
        return new ProcessBuilder(command).redirectErrorStream(true).start();
    }
}
