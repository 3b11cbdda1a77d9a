package io.mobula.workflow.container;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Gpus;
import io.mobula.api.Mobula;
import io.mobula.api.resource.Bytes;
import io.mobula.workflow.Artifact;
import io.mobula.workflow.ArtifactStore;
import io.mobula.workflow.Cache;
import io.mobula.workflow.Command;
import io.mobula.workflow.Run;
import io.mobula.workflow.Trace;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands with an image, on a {@link StandInEngine}. */
class ContainersTest {
    private static final String IMAGE = "localhost/tools:1";

    @TempDir
    private static Path home;

    private static Mobula mobula;

    @TempDir
    private Path folder;

    @BeforeAll
    static void connect() {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(home));
    }

    @AfterAll
    static void close() {
        mobula.close();
    }

    @AfterEach
    void forgetTheEngine() {
        System.clearProperty(Engines.PROPERTY);
        System.clearProperty("mobula." + Engines.LIMITS);
    }

    private StandInEngine engine(String name) throws IOException {
        StandInEngine engine = StandInEngine.install(folder.resolve(name), name).choose();
        engine.tag(IMAGE, 'a');
        return engine;
    }

    private static <O> Run<O> start(Workflow.Definition<Void, O> definition) {
        return Workflows.on(mobula).start(Workflow.define("images", definition), null);
    }

    static void assertContains(String text, String... parts) {
        for (String part : parts) assertTrue(text.contains(part), () -> "expected: " + part + "\nin: " + text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"podman", "docker", "apptainer"})
    void theContainerGetsFilesVariablesSecretsAndLimits(String name) throws IOException {
        StandInEngine engine = engine(name);
        boolean isFile = name.equals("apptainer");
        String image = isFile ? Files.writeString(folder.resolve("a.sif"), "a").toString() : IMAGE;
        mobula.secrets().set("short", "hunter2");
        mobula.secrets().set("long", "first line\nsecond line");
        var command = Command.of("sh", "-c", "cp in out; echo \"$A|$S|$L|$HOSTNAME$JAVA_HOME|$0\"", "$(no) *")
                .image(image)
                .file("in", "data")
                .output("out")
                .environment("A", " 'a' $b # ")
                .withSecrets(Map.of("S", "short", "L", "long"));
        Command.Result result = start(
                        (w, _) -> w.task("a").cpus(0.5).memory(Bytes.mebi(64)).<Command.Result>run(command))
                .result();
        assertEquals(" 'a' $b # |hunter2|first line\nsecond line||$(no) *\n", result.text());
        assertEquals("data", result.file("out").text());
        String call = engine.calls(isFile ? "exec" : "run").getLast();
        assertContains(call, " --cpus=0.5 --memory=67108864 ", "/work,destination=");
        assertContains(call, (isFile ? image : "sha256:" + StandInEngine.digest('a')) + " sh -c ");
        assertFalse(call.contains("hunter2") || call.contains("first line"), call);
        if (name.equals("docker")) assertContains(call, "--user=" + Files.getAttribute(folder, "unix:uid") + ":");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            podman    | --device=nvidia.com/gpu=2 --device=nvidia.com/gpu=5 | 0,1
            docker    | --gpus="device=2,5"                                 | 0,1
            apptainer | --nv                                                | 2,5
            """)
    void devicesArePassedOnUnderTheNumbersThatTheContainerSees(String name, String options, String numbers)
            throws Exception {
        Engine engine = Engines.choose(engine(name).program().toString(), "");
        var image = new Image(IMAGE, "", 0, IMAGE);
        Path work = Files.createDirectory(folder.resolve("work"));
        var builder = new ProcessBuilder("sh", "-c", "echo $CUDA_VISIBLE_DEVICES");
        engine.wrap(
                builder,
                new Container(
                        engine, image, ImageOptions.of(IMAGE), work, Map.of(Gpus.VARIABLE, "2,5"), List.of("2", "5")));
        assertContains(String.join(" ", builder.command()), options);
        Process process = builder.start();
        assertEquals(numbers, process.inputReader().readLine());
        assertEquals(0, process.waitFor());
    }

    @Test
    void theDigestIsRecordedAndAnotherOneIsNotCached() throws IOException {
        StandInEngine engine = engine("podman");
        ArtifactStore store = ArtifactStore.at(folder.resolve("store").toString());
        // The image is in the code of a lambda, so only the attempt can tell which one it has used.
        Workflow.Definition<Void, String> definition = (w, _) -> w.task("a")
                .cache(Cache.forTime(Duration.ofHours(1)))
                .run(() -> Command.of("sh", "-c", "echo $$; touch out")
                        .image(IMAGE)
                        .output("out", store)
                        .call()
                        .text());
        String first = start(definition).result();
        Run<String> cached = start(definition);
        assertEquals(first, cached.result());
        Artifact.Input image = cached.artifacts().getFirst().inputs().getFirst();
        assertEquals(List.of(IMAGE, StandInEngine.digest('a')), List.of(image.name(), image.sha256()));
        engine.tag(IMAGE, 'b');
        assertNotEquals(first, start(definition).result());
        assertEquals(2, engine.calls("run").size());
    }

    @Test
    void aCancelRemovesTheContainer() throws Exception {
        StandInEngine engine = engine("docker");
        Trace trace = Trace.in(folder);
        Command endless = endless(trace);
        Run<Command.Result> run = start((w, _) -> w.task("a", endless));
        Trace.until(() -> !trace.words().isEmpty());
        run.cancel();
        Trace.until(() -> !Trace.isRunning(trace.words().getFirst()));
        assertContains(engine.calls("rm").getFirst(), "--force");
    }

    /** Notes its process id. */
    static Command endless(Trace trace) {
        return Command.of("sh", "-c", "trap '' TERM; echo $$ >>\"$0/trace\"; exec sleep 300", trace.folder())
                .image(IMAGE);
    }

    @Test
    void aMovedTagIsPulledOnceForEachRunAndEndsTheCachedResult(@TempDir Path home) throws Exception {
        StandInEngine engine = engine("podman");
        String name = "registry.invalid/app:latest";
        Command command = Command.of("true").image(name);
        Workflow<Void, Command.Result> twice = Workflow.define(
                "twice",
                (w, _) -> w.task("second").after(w.task("first", command)).run(command));
        Workflow<Void, Command.Result> cached = Workflow.define(
                "cached",
                (w, _) ->
                        w.task("only").cache(Cache.forTime(Duration.ofDays(1))).run(command));
        try (Mobula session = Mobula.connect(ConnectOptions.embedded().withDirectory(home))) {
            for (char digit : "cd".toCharArray()) {
                engine.publish(name, digit);
                var _ = Workflows.on(session).start(twice, null).result();
                assertContains(engine.calls("run").getLast(), StandInEngine.digest(digit));
            }
            assertEquals(2, engine.calls("pull").size());
            for (char digit : "ef".toCharArray()) {
                engine.publish(name, digit);
                var _ = Workflows.on(session).start(cached, null).result();
                assertContains(engine.calls("run").getLast(), StandInEngine.digest(digit));
            }
        }
    }

    @Test
    void aMissingImageIsPulledOrFailsWithTheReason() throws Exception {
        StandInEngine engine = engine("podman");
        engine.publish("registry.invalid/new", 'c');
        Command pulled = Command.of("echo", "hello").image("registry.invalid/new");
        // The second pull fails, because the stand-in gives each image away once.
        for (int i = 0; i < 2; i++) assertEquals("hello\n", pulled.call().text());
        assertContains(failure(pulled.image("localhost/none")), "localhost/none is not on this node");
        assertEquals(2, engine.calls("pull").size());
        assertContains(failure(pulled.image("registry.invalid/none")), "could not pull it: Error: manifest unknown");
        assertContains(failure(pulled.image("/images/a.sif")), "podman cannot run the file");
        assertContains(failure(Command.of("false").image(IMAGE)), "false ended with exit code 1");
    }

    @Test
    void apptainerKeepsAnImageUntilItsTagHasMoved() throws Exception {
        StandInEngine engine = engine("apptainer");
        String name = "registry.invalid/" + folder.getFileName().toString().replaceAll("\\D", "");
        engine.publish(name, 'c');
        Command pulled = Command.of("echo", "hello").image(name);
        for (int i = 0; i < 2; i++) assertEquals("hello\n", pulled.call().text());
        engine.publish(name, 'd');
        assertEquals("hello\n", pulled.call().text());
        Path file = Path.of(Engines.ofNode().find(name).orElseThrow().source());
        assertEquals(StandInEngine.digest('d'), Files.readString(file));
        Files.delete(file);
    }

    @Test
    void apptainerRunsWithoutLimitsOnlyIfTheSettingSaysSo() throws IOException {
        engine("apptainer").refuseLimits();
        Command command = Command.of("echo", "hello")
                .image(Files.writeString(folder.resolve("a.sif"), "a").toString());
        Run<Command.Result> limited = start((w, _) -> w.task("a", command));
        String message = assertThrows(RuntimeException.class, limited::result).getMessage();
        assertContains(message, "require cgroups v2", "set executor.container-limits to off");

        System.setProperty("mobula." + Engines.LIMITS, "off");
        Run<Command.Result> run = start((w, _) -> w.task("a", command));
        assertEquals("hello\n", run.result().text());
    }

    @Test
    void apptainerRefusesASizeOfSharedMemory() throws IOException {
        var _ = engine("apptainer");
        Command command = Command.of("true")
                .image(Files.writeString(folder.resolve("a.sif"), "a").toString())
                .sharedMemory(Bytes.gibi(1));
        assertContains(failure(command), "Leave out \"shared-memory\"");
    }

    @Test
    void thePolicyForPullingAlsoHoldsForTheCache() throws IOException {
        StandInEngine engine = engine("podman");
        String name = "registry.invalid/kept:latest";
        engine.publish(name, 'c');
        Command command = Command.of("true").image(name).pull(Command.Pull.MISSING);
        assertContains(failure(command.pull(Command.Pull.NEVER)), "its step never pulls it");
        for (char digitOfNode : "cde".toCharArray()) {
            Run<Command.Result> run = start((w, _) ->
                    w.task("kept").cache(Cache.forTime(Duration.ofDays(1))).run(command));
            var _ = run.result();
            engine.publish(name, 'f');
            engine.tag(name, digitOfNode);
        }
        assertEquals(
                List.of(1, 2),
                List.of(engine.calls("pull").size(), engine.calls("run").size()));
    }

    @Test
    void aUserWhomTheImageDoesNotKnowGetsAName() throws IOException {
        var docker = new OciEngine(new EngineProgram(Path.of("docker")), NamedUser.of(1234, 56));
        var builder = new ProcessBuilder("whoami");
        var image = new Image(IMAGE, "", 0, IMAGE);
        docker.wrap(
                builder,
                new Container(docker, image, ImageOptions.of(IMAGE), folder.resolve("work"), Map.of(), List.of()));
        assertContains(
                String.join(" ", builder.command()), "--user=1234:56", "/passwd,destination=/etc/passwd,readonly");
        assertContains(Files.readString(folder.resolve("passwd")), "\nmobula:x:1234:56::/tmp:");
    }

    private static String failure(Command command) {
        return assertThrows(IOException.class, command::call).getMessage();
    }

    @Test
    void aDockerClientWithoutAnEngineIsNotChosen() throws Exception {
        engine("docker").stopDaemon();
        String path = folder.resolve("docker") + ":" + folder.resolve("apptainer");
        assertContains(
                assertThrows(IOException.class, () -> Engines.choose("auto", path))
                        .getMessage(),
                "podman is not installed; the docker client reaches no engine (Cannot connect to the daemon);",
                "executor.container-engine");
        var _ = engine("apptainer");
        assertEquals("apptainer", Engines.choose("auto", path).program().name());
        assertThrows(IOException.class, () -> Engines.choose("docker", path));
        assertThrows(IOException.class, () -> Engines.choose("/bin/sh", path));
    }

    @Test
    void namesStayText() throws IOException {
        for (String name : List.of("", "--privileged", "a b", "a\n", "$(id)", "oci:/etc", "docker://a", "a.sif/../B"))
            assertThrows(
                    IllegalArgumentException.class, () -> Command.of("true").image(name), name);
        for (String name : List.of("alpine", "Host.example:5000/a/b_c:V1.2", "a@sha256:" + StandInEngine.digest('0')))
            assertEquals("command true", Command.of("true").image(name).toString());
        var _ = engine("podman");
        assertThrows(
                IllegalArgumentException.class, Command.of("true").image(IMAGE).environment("A*", "\n")::call);
    }

    @Test
    void aStepDoesNotRunWithoutItsPodTemplate() throws IOException {
        var _ = engine("podman");
        assertContains(failure(Command.of("true").image(IMAGE).pod("sales")), "needs the pod template sales");
    }
}
