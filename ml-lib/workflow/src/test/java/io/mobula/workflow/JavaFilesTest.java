package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The files of the project that a cached Java step reads count without a declaration. */
@Timeout(120)
class JavaFilesTest {

    private static final Cache DAY = Cache.forTime(Duration.ofDays(1));
    private static final Path FOLDER = Path.of("target", "java-files");
    /** No text of a step names the folder, because the name is computed. */
    @SuppressWarnings("UnnecessaryLambda") // the analysis would follow a call of a method
    private static final UnaryOperator<String> REVERSED =
            text -> new StringBuilder(text).reverse().toString();

    private Mobula mobula;

    @BeforeEach
    void connect(@TempDir Path home) throws IOException {
        Files.createDirectories(FOLDER);
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(home));
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    /** Each step returns the contents of the file, a space, and the time at which it has run. */
    private void assertDependsOn(String file, Workflow<Integer, String> workflow) throws IOException {
        for (String contents : List.of("one", "two")) {
            Files.writeString(FOLDER.resolve(file), contents);
            String result = Workflows.on(mobula).start(workflow, 1).result();
            assertEquals(contents, result.substring(0, result.indexOf(' ')));

            Files.writeString(FOLDER.resolve(file), contents);
            Files.writeString(FOLDER.resolve("README.md"), result);
            assertEquals(result, Workflows.on(mobula).start(workflow, 1).result());
        }
    }

    private static String stamped(Path file) throws IOException {
        return Files.readString(file) + " " + System.nanoTime();
    }

    @Test
    void aFileCountsWhosePathIsMadeOfConstants() throws IOException {
        assertDependsOn(
                "plain",
                Workflow.durable(
                        "w",
                        Integer.class,
                        (w, _) -> w.task("read").cache(DAY).run(() -> stamped(FOLDER.resolve("plain")))));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFileCountsWhosePathIsComputed() throws IOException {
        assertDependsOn(
                "day-1.tsv",
                Workflow.durable(
                        "w",
                        Integer.class,
                        (w, day) -> w.task("read")
                                .cache(DAY)
                                .run(() ->
                                        stamped(Path.of(REVERSED.apply("selif-avaj/tegrat"), "day-" + day + ".tsv")))));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFileCountsThatNoTextMentions() throws IOException {
        assertDependsOn(
                "x.dat",
                Workflow.durable(
                        "w",
                        Integer.class,
                        (w, _) -> w.task("read")
                                .cache(DAY)
                                .run(() -> stamped(Path.of(REVERSED.apply("tad.x/selif-avaj/tegrat"))))));
    }

    @Test
    void aFileCountsThatTheSettingsName(@TempDir Path outside) throws IOException {
        Path link = Files.createSymbolicLink(
                outside.resolve("data.csv"), FOLDER.resolve("far.csv").toAbsolutePath());
        Files.writeString(FOLDER.resolve("job.properties"), "data = " + link);
        assertDependsOn(
                "far.csv",
                Workflow.durable(
                        "w",
                        Integer.class,
                        (w, _) -> w.task("read").cache(DAY).run(() -> {
                            var settings = new Properties();
                            try (var in = new FileInputStream("target/java-files/job.properties")) {
                                settings.load(in);
                            }
                            return stamped(Path.of(settings.getProperty("data")));
                        })));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFileCountsBesideANamedOneOfItsType() throws IOException {
        String train = Files.writeString(FOLDER.resolve("train.tab"), "").toString();
        assertDependsOn(
                "test.tab",
                Workflow.durable(
                        "w",
                        Integer.class,
                        (w, _) ->
                                w.task("read").cache(DAY).run(() -> stamped(Path.of(train.replace("train", "test"))))));
    }

    @Test
    void aFileThatAppearsIsAChange() throws IOException {
        Files.deleteIfExists(FOLDER.resolve("ready.flag"));
        Workflow<Integer, Boolean> workflow = Workflow.durable(
                "w",
                Integer.class,
                (w, _) -> w.task("test").cache(DAY).run(() -> Files.exists(Path.of("target/java-files/ready.flag"))));
        assertEquals(false, Workflows.on(mobula).start(workflow, 1).result());
        Files.createFile(FOLDER.resolve("ready.flag"));
        assertEquals(true, Workflows.on(mobula).start(workflow, 1).result());
    }

    @Test
    void aFileThatAppearsInANamedFolderIsAChange() throws IOException {
        Files.deleteIfExists(FOLDER.resolve("extra.conf"));
        Files.writeString(FOLDER.resolve("base.txt"), "");
        Workflow<Void, String> workflow = Workflow.durable(
                "w",
                (w, _) -> w.task("test").cache(DAY).run(() -> {
                    Path extra = FOLDER.resolve("extra.conf");
                    return Files.readString(FOLDER.resolve("base.txt"))
                            + (Files.exists(extra) ? Files.readString(extra) : "none");
                }));
        assertEquals("none", Workflows.on(mobula).start(workflow, null).result());
        Files.writeString(FOLDER.resolve("extra.conf"), "some");
        assertEquals("some", Workflows.on(mobula).start(workflow, null).result());
    }

    @Test
    void aLogThatOtherStepsContinueRepeatsNothing() throws IOException {
        Files.writeString(FOLDER.resolve("steps.log"), "earlier");
        assertDependsOn(
                "logged.txt",
                Workflow.durable(
                        "w",
                        Integer.class,
                        (w, _) -> w.task("read").cache(DAY).run(() -> {
                            Files.writeString(
                                    Path.of("target/java-files/steps.log"), "read", StandardOpenOption.APPEND);
                            return stamped(Path.of("target/java-files/logged.txt"));
                        })));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFileOfTheProjectThatIsEditedDuringTheStepGivesNoHit() throws IOException {
        Files.writeString(FOLDER.resolve("e.dat"), "old");
        Workflow<Void, String> editing = Workflow.durable(
                "w",
                (w, _) -> w.task("read").cache(DAY).run(() -> {
                    Path file = Path.of(REVERSED.apply("tad.e/selif-avaj/tegrat"));
                    String text = Files.readString(file);
                    if (text.equals("old")) Files.writeString(file, "new");
                    return text;
                }));

        assertEquals("old", Workflows.on(mobula).start(editing, null).result());
        assertEquals("new", Workflows.on(mobula).start(editing, null).result());
    }
}
