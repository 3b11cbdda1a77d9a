package io.mobula.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.cli.job.ActorSource;
import io.mobula.cli.job.ExplainSource;
import io.mobula.cli.text.Console;
import io.mobula.config.MobulaConfig;
import io.mobula.output.OutputLog;
import io.mobula.report.ClusterMemory;
import io.mobula.report.ClusterStatus;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;

/** Runs the {@code mobula} command with fake services, and keeps its output. */
abstract class CommandTests {
    private static final ClusterStatus STATUS = new ClusterStatus(
            "3f2a",
            List.of(new ClusterStatus.Node(
                    "left",
                    1,
                    2,
                    "h:7400",
                    true,
                    1.5,
                    4,
                    100 * 1024,
                    1L << 30,
                    0,
                    3,
                    1200,
                    65_000,
                    "",
                    Optional.empty(),
                    "0.1.0",
                    List.of())),
            List.of(new ClusterStatus.Driver("driver-7", "sweep", "left", 5_000, "default")));

    final FakeJobs jobs = new FakeJobs();
    final StringWriter out = new StringWriter();
    final StringWriter err = new StringWriter();

    @TempDir
    Path dir;

    private static ClusterMemory memory(int top) {
        var held = new ClusterMemory.Held(
                "7c@driver-7#3", "driver-7", "primary", "memory", 10 << 20, "fit", 65_000, 1, "this process");
        var two = new ClusterMemory.Sum(2, 12 << 20);
        var none = new ClusterMemory.Sum(0, 0);
        var node = new ClusterMemory.Node(
                "left",
                true,
                "arena in /dev/shm",
                1L << 30,
                12 << 20,
                4 << 20,
                two,
                none,
                none,
                new ClusterMemory.Sum(1, 5 << 20),
                1,
                5 << 20,
                10L << 30,
                3,
                0,
                0,
                1,
                List.of(held).subList(0, Math.min(1, top)));
        return new ClusterMemory(List.of(node, ClusterMemory.silent("right")));
    }

    /** Runs a command for the cluster in {@link #dir}. */
    int asked(String command, String... arguments) throws IOException {
        Files.writeString(dir.resolve("token"), "secret\n");
        var line = new ArrayList<>(List.of(command, "--dir", dir.toString(), "--address", "h:7400"));
        line.addAll(List.of(arguments));
        return run(line.toArray(String[]::new));
    }

    int run(String... arguments) {
        Services services = new Services(
                () -> this::start,
                () -> target -> {
                    assertEquals("secret", target.token());
                    assertEquals("h:7400", target.address());
                    return STATUS;
                },
                () -> jobs,
                () -> _ -> List.of(new ActorSource.Actor(
                        "default",
                        "a-1",
                        Optional.of("hits"),
                        "Counter",
                        ActorSource.State.ALIVE,
                        Optional.of("left"),
                        0,
                        "driver-7",
                        Optional.empty())),
                () -> (_, word) -> word.equals("hits")
                        ? List.of(new ExplainSource.Explained(
                                "actor", "a-1", "Actor hits, a-1, waits for a node", List.of("left: it has 2 cpu")))
                        : List.of(),
                () -> {
                    throw new AssertionError("control is not asked");
                },
                FakeWatch::new,
                () -> (target, top) -> {
                    assertEquals("h:7400", target.address());
                    return memory(top);
                },
                () -> (request, writer) -> {
                    writer.println(request.seeds() + " seeds from " + request.firstSeed());
                    return 1;
                },
                () -> List.of(new FakeCommand()));
        return Main.run(services, Console.plain(out, err), arguments);
    }

    private NodeStarter.RunningNode start(MobulaConfig config, OutputLog output) {
        assertEquals("left", config.node().name());
        return new NodeStarter.RunningNode() {
            private boolean closed;

            @Override
            public String address() {
                return "h:" + config.node().port();
            }

            @Override
            public String identity() {
                return "node-1.1";
            }

            @Override
            public void awaitStopped() {}

            @Override
            public Optional<String> declaredDead() {
                return Optional.empty();
            }

            @Override
            public void close() {
                if (!closed) out.write("closed\n");
                closed = true;
            }
        };
    }
}
