package io.mobula.submit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.code.ClassVersion;
import io.mobula.code.Manifest;
import io.mobula.submit.message.Submission;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DriverCommandTest {
    private static final DriverCommand.Node NODE = new DriverCommand.Node(
            Path.of("/jdk/bin/java"),
            "node.jar",
            Map.of("PATH", "/bin", "SECRET", "of the node", "MOBULA_NODE_PORT", "7400"),
            Map.of("MOBULA_ADDRESS", "h:7400", "MOBULA_TOKEN", "t"),
            2);
    private static final Submission JOB = new Submission(
            "nightly",
            new Submission.Program("com.acme.Main", List.of("--epochs", "1 0"), Map.of("MODE", "fast", "PATH", "/own")),
            new Manifest(List.of()),
            ClassVersion.NONE,
            OptionalLong.empty());

    private final DriverCommand driver = DriverCommand.of(
            NODE, "job-1", JOB, List.of(Path.of("app.jar"), Path.of("b.jar")), Path.of("/tmp/j"), 64L << 20);

    @Test
    void aDriverDoesNotGetTheLibrariesOfTheControlApi() {
        assertEquals(
                "/jetty-1/mobula-control-0.1.jar:jackson-core-3.1.jar",
                DriverCommand.withoutControlApi(
                        "/lib/mobula-control-api-0.1.jar:/jetty-1/mobula-control-0.1.jar:jackson-core-3.1.jar:jetty-http-12.1.jar"));
    }

    @Test
    void theJobsJarsComeFirstOnTheClassPath() {
        int at = driver.command().indexOf("-cp");
        assertEquals(
                String.join(File.pathSeparator, "app.jar", "b.jar", "node.jar"),
                driver.command().get(at + 1));
        assertEquals(
                List.of(DriverMain.class.getName(), "com.acme.Main", "--epochs", "1 0"),
                driver.command().subList(at + 2, driver.command().size()));
    }

    @Test
    void aDriverGetsTheCacheUnlessItHasOtherVersionsOfTheNodesClasses(@TempDir Path dist) throws IOException {
        Path library = Files.createDirectory(dist.resolve("lib")).resolve("node.jar");
        Jars.compile(library, Optional.empty(), Map.of("Json", "class Json {}"));
        Path thin = Jars.compile(dist.resolve("thin.jar"), Optional.empty(), Map.of("App", "class App {}"));
        Path own = Jars.compile(dist.resolve("own.jar"), Optional.empty(), Map.of("Json", "class Json { int a; }"));
        String cache = "-XX:AOTCache=" + Files.createFile(dist.resolve("mobula-program.aot"));
        Path noted = Files.createDirectory(dist.resolve("cached-jars")).resolve("node.jar");
        Files.setLastModifiedTime(Files.createFile(noted), Files.getLastModifiedTime(library));
        var node = new DriverCommand.Node(NODE.java(), library.toString(), Map.of(), Map.of(), 2);

        List<String> fast = DriverCommand.of(node, "job-1", JOB, List.of(thin), dist, 64L << 20)
                .command();
        List<String> plain = DriverCommand.of(node, "job-1", JOB, List.of(own), dist, 64L << 20)
                .command();

        assertTrue(fast.containsAll(List.of(cache, library + File.pathSeparator + thin)), fast::toString);
        assertTrue(plain.contains(own + File.pathSeparator + library) && !plain.contains(cache), plain::toString);
    }

    @Test
    void heapAndNameComeFromTheJob() {
        assertTrue(driver.command().contains("-Xmx64m"), driver.command().toString());
        assertTrue(driver.command().contains("-Dmobula.job.name=nightly"));
    }

    @Test
    void theEnvironmentComesFromTheClusterAndTheJobButNotTheNode() {
        assertEquals("h:7400", driver.environment().get("MOBULA_ADDRESS"));
        assertEquals("job-1", driver.environment().get("MOBULA_JOB"));
        assertEquals("fast", driver.environment().get("MODE"));
        assertEquals("/own", driver.environment().get("PATH"), "the job's own wins");
        assertFalse(driver.environment().containsKey("SECRET"));
        assertFalse(driver.environment().containsKey("MOBULA_NODE_PORT"));
    }

    @Test
    void aShellCommandFindsTheNodesJavaAndMayExtendVariables() {
        var shell =
                new Submission.Shell("./run.sh", Map.of("PATH", "${PATH}:/own${SECRET}"), Optional.empty(), Map.of());
        var job = new Submission("run", shell, new Manifest(List.of()), ClassVersion.NONE, OptionalLong.empty());

        DriverCommand started =
                DriverCommand.of(NODE, "job-1", job, List.of(Path.of("work.zip")), Path.of("/tmp/j"), 64L << 20);

        int at = started.command().indexOf(ShellMain.class.getName());
        assertEquals(List.of("work.zip", "./run.sh"), started.command().subList(at + 1, at + 3));
        assertEquals("/jdk/bin:/bin:/own", started.environment().get("PATH"));
        assertEquals(".:node.jar", started.environment().get("CLASSPATH"));
        assertEquals("h:7400", started.environment().get("MOBULA_ADDRESS"));
    }

    /** The expected texts are those of Python's os.path.expandvars, followed by Ray's removal of unset names. */
    @ParameterizedTest
    @CsvSource({
        "/opt:$A,/opt:$B",
        "${A}x,$Bx",
        "$Ax,$Ax",
        "${name},${name}",
        "a${UNSET_1}b,ab",
        "$$A$,$$B$",
        "${A:-x},${A:-x}",
        "${A,${A"
    })
    void variablesAreExpandedAsInRay(String value, String expanded) {
        assertEquals(expanded, DriverCommand.expanded(value, Map.of("A", "$B", "B", "never")));
    }
}
