package io.mobula.serve;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorHandle;
import io.mobula.api.Isolation;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.TaskContext;
import io.mobula.api.error.MobulaException;
import io.mobula.api.resource.Bytes;
import io.mobula.cluster.TestCluster;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The variables of deployments and detached actors are those of their processes, whatever ends and restarts. */
@Tag("slow")
@Timeout(400)
class VariablesProcessIT {
    private static final String COLOUR = "MODEL_COLOUR";
    private static final String KEY = "MODEL_KEY";

    static final class Model {
        /** The value, if Java, C and a child process agree on it. */
        String variable(String name) throws IOException {
            String inJava = System.getenv().getOrDefault(name, "");
            Process child = new ProcessBuilder("sh", "-c", "printf %s \"$" + name + "\"").start();
            var all =
                    List.of(inJava, inC(name), new String(child.getInputStream().readAllBytes(), UTF_8));
            return Set.copyOf(all).size() == 1 ? inJava : all.toString();
        }

        @SuppressWarnings("restricted")
        private static String inC(String name) {
            Linker linker = Linker.nativeLinker();
            try (Arena arena = Arena.ofConfined()) {
                var value = (MemorySegment) linker.downcallHandle(
                                linker.defaultLookup().findOrThrow("getenv"),
                                FunctionDescriptor.of(ValueLayout.ADDRESS, ValueLayout.ADDRESS))
                        .invoke(arena.allocateFrom(name));
                return value.address() == 0
                        ? ""
                        : value.reinterpret(Long.MAX_VALUE).getString(0);
            } catch (Throwable e) {
                throw new IllegalStateException(e);
            }
        }

        long pid() {
            return ProcessHandle.current().pid();
        }

        String node() {
            return TaskContext.current().node();
        }

        String leak() {
            System.out.println("The key is " + System.getenv(KEY));
            throw new IllegalStateException("Wrong key " + System.getenv(KEY));
        }

        boolean hang() {
            new Semaphore(0).acquireUninterruptibly();
            return true;
        }
    }

    private static Deployment<Model> model(Serve serve, String name, String colour) {
        return serve.deployment(name, Model.class).environment(COLOUR, colour);
    }

    private static String variable(Serve serve, String deployment, String name) {
        return serve.handle(deployment, Model.class)
                .call(model -> model.variable(name))
                .get();
    }

    private static String colour(ActorHandle<Model> actor) throws InterruptedException {
        return TestCluster.whenRestarted(() -> actor.call(model -> model.variable(COLOUR)));
    }

    private static void awaitEnd(long pid) throws Exception {
        ServeFixture.until(() -> ProcessHandle.of(pid).isEmpty());
    }

    private static List<Path> filesWith(String text, Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile)
                    .filter(file -> contains(file, text))
                    .toList();
        }
    }

    private static boolean contains(Path file, String text) {
        try {
            return Files.readString(file, ISO_8859_1).contains(text);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void variablesSurviveTheProgramTheirProcessTheirNodeAndTheCluster() throws Exception {
        String key = "key-" + System.nanoTime();
        TestCluster first = TestCluster.start(2);
        Path folder;
        try {
            long pid;
            try (Mobula mobula = first.connect();
                    Serve serve = Serve.on(mobula).keep()) {
                mobula.secrets().set("model-key", key);
                model(serve, "red", "red").replicas(2).deploy(Model::new);
                Handle<Model> blue = model(serve, "blue", "blue")
                        .environmentSecret(KEY, "model-key")
                        .deploy(Model::new);
                pid = blue.call(Model::pid).get();
                var actor = mobula.actor()
                        .name("green")
                        .detached()
                        .maxRestarts(-1)
                        .preferNode("node-2")
                        .isolated(Isolation.process().environment(COLOUR, "green"))
                        .start(Model::new);
                assertEquals("node-2", actor.call(Model::node).get());
                assertEquals(
                        2,
                        serve.handle("red", Model.class).status().replicas().stream()
                                .map(ServeStatus.ReplicaStatus::node)
                                .distinct()
                                .count(),
                        "replicas are spread");
                String told = assertThrows(
                                MobulaException.class,
                                () -> blue.call(Model::leak).get())
                        .getMessage();
                assertTrue(told.contains("Wrong key ***"), told);
            }
            try (Mobula mobula = first.connect();
                    Serve serve = Serve.on(mobula).keep()) {
                assertOwnVariables(mobula, serve, key);
                Handle<Model> blue = serve.handle("blue", Model.class);
                assertEquals(pid, blue.call(Model::pid).get(), "the end of the program restarts nothing");
                ProcessHandle.of(pid).orElseThrow().destroyForcibly();
                awaitEnd(pid);
                assertOwnVariables(mobula, serve, key);
                first.kill("node-2");
                assertOwnVariables(mobula, serve, key);
            }
        } finally {
            folder = first.stop();
        }
        List<Path> withKey = filesWith(key, folder);
        List<Path> withMask = filesWith("The key is ***", folder);
        try (var again = TestCluster.start(folder, TestCluster.CLASS_PATH, 2);
                Mobula mobula = again.connect();
                Serve serve = Serve.on(mobula).keep()) {
            assertEquals(List.of(), withKey);
            assertNotEquals(List.of(), withMask);
            assertOwnVariables(mobula, serve, key);
        }
    }

    private static void assertOwnVariables(Mobula mobula, Serve serve, String key) throws InterruptedException {
        assertEquals("red", variable(serve, "red", COLOUR));
        assertEquals("", variable(serve, "red", KEY));
        assertEquals("blue", variable(serve, "blue", COLOUR));
        assertEquals(key, variable(serve, "blue", KEY));
        assertEquals("green", colour(mobula.find(Model.class, "green").orElseThrow()));
    }

    @Test
    void eachVersionHasItsOwnVariablesAndItsProcessesEndWithIt() throws Exception {
        try (var cluster = TestCluster.start(1);
                Mobula mobula = cluster.connect();
                Serve serve = Serve.on(mobula)) {
            Handle<Model> model = serve.deployment("model", Model.class).deploy(Model::new);
            long shared = mobula.submit(() -> ProcessHandle.current().pid()).get();
            assertEquals(
                    shared, model.call(Model::pid).get(), "without variables, a replica has no process of its own");

            model(serve, "model", "red")
                    .environment("MOBULA_TOKEN", "not the token")
                    .deploy(Model::new);
            assertEquals("red", variable(serve, "model", COLOUR));
            assertNotEquals("not the token", variable(serve, "model", "MOBULA_TOKEN"));
            long red = model.call(Model::pid).get();

            var broken = assertThrows(
                    ServeException.class,
                    () -> model(serve, "model", "grey")
                            .environment("JAVA_TOOL_OPTIONS", "-XX:NoSuchFlag")
                            .deploy(Model::new));
            assertEquals(ServeException.Code.DEPLOYMENT_FAILED, broken.code());
            assertTrue(
                    broken.getMessage().matches("(?s).*a replica could not start.*NoSuchFlag.*"), broken.getMessage());

            Autoscaling toZero =
                    Autoscaling.between(0, 1).window(Duration.ofSeconds(1)).downAfter(Duration.ofSeconds(3));
            model(serve, "model", "blue").autoscale(toZero).canary(50).deploy(Model::new);
            var seen = new HashSet<String>();
            ServeFixture.until(() -> seen.add(variable(serve, "model", COLOUR)) && seen.size() == 2);
            assertEquals(Set.of("red", "blue"), seen);
            serve.promote("model");
            awaitEnd(red);

            ServeFixture.until(() -> model.status().replicas().isEmpty());
            assertEquals("blue", variable(serve, "model", COLOUR));
            serve.rollback("model");
            assertEquals("red", variable(serve, "model", COLOUR));
        }
    }

    /** Starts an actor whose JVM waits before it runs anything, until the file is deleted. */
    private static ActorHandle<Model> paused(Mobula mobula, Path pause) throws Exception {
        String flags = "-XX:+UnlockDiagnosticVMOptions -XX:+PauseAtStartup -XX:PauseAtStartupFile=" + pause;
        ActorHandle<Model> actor = mobula.actor()
                .name(pause.getFileName().toString())
                .detached()
                .isolated(Isolation.process().heap(Bytes.mebi(200)).environment("JAVA_TOOL_OPTIONS", flags))
                .start(Model::new);
        ServeFixture.until(() -> Files.exists(pause));
        return actor;
    }

    /** Finds the process of {@link #paused} by its heap: the end of a long command line cannot be read. */
    private static ProcessHandle onlyOwnProcess(TestCluster cluster) throws IOException {
        return ProcessHandle.of(cluster.nodes().getFirst().pid())
                .orElseThrow()
                .children()
                .filter(child -> child.info().commandLine().orElse("").contains("-Xmx200m"))
                .findAny()
                .orElseThrow();
    }

    @Test
    void aStartingProcessEndsWithItsActorAndIsStartedAgainAfterAKill(@TempDir Path folder) throws Exception {
        try (var cluster = TestCluster.start(1);
                Mobula mobula = cluster.connect()) {
            ActorHandle<Model> unwanted = paused(mobula, folder.resolve("unwanted"));
            long abandoned = onlyOwnProcess(cluster).pid();
            unwanted.kill();
            awaitEnd(abandoned);

            Path pause = folder.resolve("wanted");
            ActorHandle<Model> wanted = paused(mobula, pause);
            ProcessHandle killed = onlyOwnProcess(cluster);
            killed.destroyForcibly();
            ObjectRef<Long> pid = wanted.call(Model::pid);
            ServeFixture.until(() -> !Files.deleteIfExists(pause) && pid.state() != Future.State.RUNNING);
            assertNotEquals(killed.pid(), pid.get());
        }
    }

    @Test
    void aReplicaWhoseRequestIgnoresItsInterruptAnswersUntilItIsReplaced() throws Exception {
        try (var cluster = TestCluster.start(1);
                Mobula mobula = cluster.connect();
                Serve serve = Serve.on(mobula)) {
            Handle<Model> model = model(serve, "model", "red")
                    .maxOngoing(16)
                    .maxRetries(0)
                    .timeout(Duration.ofSeconds(5))
                    .deploy(Model::new);
            long stuck = model.call(Model::pid).get();
            assertThrows(MobulaException.class, () -> model.call(Model::hang).get());
            ServeFixture.until(() -> model.call(Model::pid).get() != stuck);
            assertFalse(ProcessHandle.of(stuck).orElseThrow().onExit().get().isAlive());
        }
    }
}
