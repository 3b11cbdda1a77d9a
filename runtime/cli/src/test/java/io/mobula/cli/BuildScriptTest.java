package io.mobula.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.cli.cluster.JvmCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the scripts that build Mobula before a command, with a fake Maven. */
@EnabledOnOs(OS.LINUX) // needs setsid and env --default-signal
class BuildScriptTest {
    private static final long LIMIT_SECONDS = 60;

    @TempDir
    private Path project;

    @BeforeEach
    void copyScripts() throws IOException {
        Files.createDirectories(project.resolve("dist/lib"));
        copy(
                "mobula",
                "bin/common.sh",
                "bin/build-dist",
                "bin/find-jdk",
                "bin/tool",
                "bin/warm.sh",
                "build/tools/src/main");
    }

    private void copy(String... paths) throws IOException {
        Path clone = Path.of("../..");
        for (String path : paths) {
            try (Stream<Path> files = Files.walk(clone.resolve(path))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Path copy = project.resolve(clone.relativize(file));
                    Files.createDirectories(copy.getParent());
                    Files.copy(file, copy);
                }
            }
        }
    }

    private void build(String script) throws IOException {
        Path file = Files.writeString(project.resolve("mvnw"), "#!/usr/bin/env bash\n" + script);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private Process start(String... command) throws IOException {
        var words = new ArrayList<>(List.of("setsid", "env", "--default-signal=INT"));
        words.addAll(List.of(command));
        var builder = new ProcessBuilder(words).directory(project.toFile()).redirectErrorStream(true);
        builder.environment().put("MOBULA_JDK", System.getProperty("java.home"));
        return builder.redirectOutput(project.resolve("said").toFile()).start();
    }

    private String end(Process process) throws Exception {
        assertTrue(process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS));
        return Files.readString(project.resolve("said"));
    }

    private List<String> dist() throws IOException {
        try (Stream<Path> files = Files.list(project.resolve("dist"))) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @Test
    void aBuildThatIsInterruptedEndsTheCommandToo() throws Exception {
        // Like a JVM, the fake build ends with exit code 130, not by the signal itself.
        build("trap 'exit 130' INT\n: >begun\nwhile :; do sleep 0.05; done\n");
        Process command = start("./mobula", "status");
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_SECONDS);
        while (!Files.exists(project.resolve("begun"))) {
            assertTrue(command.isAlive() && System.nanoTime() < end);
            Thread.sleep(5);
        }
        new ProcessBuilder("kill", "-INT", "--", "-" + command.pid()).start().waitFor();
        String said = end(command);
        assertEquals("Building Mobula (once, until a source changes) ...\n", said);
        assertEquals(130, command.exitValue());
        assertEquals(List.of(".lock", "lib"), dist());
    }

    @Test
    void aJavaThatOnlyStartsThatOfAnotherFolderIsNotTakenForTheJdk() throws Exception {
        String jdk = System.getProperty("java.home");
        Path bin = Files.createDirectories(project.resolve("usr/bin"));
        for (String tool : List.of("java", "javac")) {
            String starter = "#!/bin/sh\nexec \"${JAVA_HOME:-%s}/bin/%s\" \"$@\"\n".formatted(jdk, tool);
            Path file = Files.writeString(bin.resolve(tool), starter);
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
        }
        String path = "PATH=" + bin + ":" + System.getenv("PATH");
        assertEquals(jdk + "\n", end(start("env", "MOBULA_JDK=", "JAVA_HOME=", path, "bin/find-jdk")));
    }

    @ParameterizedTest
    @CsvSource({
        "node, --unset=CUDA_DEVICE_ORDER, PCI_BUS_ID",
        "cluster up, --unset=CUDA_DEVICE_ORDER, PCI_BUS_ID",
        "run Main.java, --unset=CUDA_DEVICE_ORDER, PCI_BUS_ID",
        "node, CUDA_DEVICE_ORDER=FASTEST_FIRST, FASTEST_FIRST"
    })
    void cudaNumbersTheDevicesLikeNvidiaSmiUnlessTheUserHasChosenAnOrder(String command, String variable, String order)
            throws Exception {
        Files.delete(project.resolve("bin/build-dist"));
        Files.createFile(project.resolve("dist/lib/mobula-cli.jar"));
        Files.writeString(project.resolve("bin/find-jdk"), "#!/bin/sh\npwd\n");
        Path java = Files.writeString(project.resolve("bin/java"), "#!/bin/sh\necho \"$CUDA_DEVICE_ORDER\"\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        assertEquals(order + "\n", end(start("env", variable, "sh", "-c", "./mobula " + command)));
    }

    @Test
    void missingCachesWaitForACallThatAsksForThem() throws Exception {
        build("exit 1");
        Path aot = Files.writeString(project.resolve("bin/make-aot"), "#!/usr/bin/env bash\n: >dist/made.aot\n");
        Files.setPosixFilePermissions(aot, PosixFilePermissions.fromString("rwx------"));
        Files.createFile(project.resolve("dist/.uncached"));
        Files.createFile(project.resolve("dist/.built"));
        end(start("bin/build-dist", "--caches-later"));
        assertEquals(List.of(".built", ".uncached", "lib"), dist());
        end(start("bin/build-dist", "--caches-now"));
        assertEquals(List.of(".built", ".lock", "lib", "made.aot"), dist());
    }

    @Test
    void cachesInTheBackgroundDelayOnlyACallThatNeedsThem() throws Exception {
        build("exit 1");
        String script =
                "#!/usr/bin/env bash\nuntil [[ -f go || ! -d dist ]]; do sleep 0.02; done\necho >>dist/made.aot\n";
        Path aot = Files.writeString(project.resolve("bin/make-aot"), script);
        Files.setPosixFilePermissions(aot, PosixFilePermissions.fromString("rwx------"));
        Files.createFile(project.resolve("dist/.uncached"));
        Files.createFile(project.resolve("dist/.built"));

        assertTrue(end(start("bin/build-dist", "--caches-soon")).contains("in the background"));
        assertFalse(end(start("bin/build-dist", "--caches-later")).contains("caches"));
        Process waiting = start("bin/build-dist", "--caches-now");
        Files.createFile(project.resolve("go"));
        end(waiting);

        assertEquals(List.of(".built", ".lock", "lib", "made.aot"), dist());
        assertEquals(1, Files.size(project.resolve("dist/made.aot")), "they were made once");
    }

    @ParameterizedTest
    @CsvSource({"1000, true", "2000, false", "0, false"})
    void scriptsAndNodesUseACacheOnlyWithTheJarsOfItsTraining(long jarSeconds, boolean isUsed) throws Exception {
        Path jar = Files.createFile(project.resolve("dist/lib/mobula-api.jar"));
        Path noted = Files.createDirectory(project.resolve("dist/cached-jars")).resolve(jar.getFileName());
        Files.setLastModifiedTime(Files.createFile(noted), FileTime.from(1000, TimeUnit.SECONDS));
        Files.setLastModifiedTime(jar, FileTime.from(jarSeconds, TimeUnit.SECONDS));
        Files.createFile(project.resolve("dist/mobula-program.aot"));
        String script = "root=$PWD; source bin/common.sh; aot_flags program; echo \"${aot[*]}\"";

        assertEquals(isUsed, end(start("bash", "-c", script)).contains("AOTCache"));
        assertEquals(isUsed, JvmCommand.Cache.PROGRAM.beside(jar.toString()).isPresent());

        Files.delete(noted);
        assertFalse(end(start("bash", "-c", script)).contains("AOTCache"));
        assertFalse(JvmCommand.Cache.PROGRAM.beside(jar.toString()).isPresent());
    }

    /** Java decodes its arguments with the character set of the locale. */
    @ParameterizedTest
    @ValueSource(strings = {"LANG=", "LC_ALL=C", "LANG=xx_XX.UTF-8"})
    void commandsUseUtf8WithoutAnInstalledLocale(String variable) throws Exception {
        String script = "root=$PWD; source bin/common.sh; use_jdk; locale charmap 2>/dev/null";
        Process shell = start("env", "-u", "LC_ALL", "-u", "LC_CTYPE", variable, "bash", "-c", script);
        assertEquals("UTF-8", end(shell).lines().toList().getLast());
    }

    @Test
    void filesOfKilledBuildsAreDeletedAndThoseOfRunningBuildsStay() throws Exception {
        build("exit 1");
        String alive = "new." + ProcessHandle.current().pid();
        for (String left : List.of("new.999999999", "old.999999999", alive))
            Files.createDirectories(project.resolve("dist").resolve(left));
        Process failed = start("bin/build-dist");
        assertTrue(end(failed).contains("The build failed"));
        assertEquals(List.of(".lock", "build.log", "lib", alive), dist());
    }

    @Test
    void withoutARecentNodeJsTheDashboardIsAPageThatSaysWhatToInstallAndItsCheckFails() throws Exception {
        copy("console/dashboard/src/missing.html");
        Path node = Files.writeString(project.resolve("bin/node"), "#!/bin/sh\necho v18.20.0\n");
        Files.setPosixFilePermissions(node, PosixFilePermissions.fromString("rwx------"));
        String path = "PATH=" + node.getParent() + ":" + System.getenv("PATH");
        Path page = project.resolve("static/index.html");

        Process bundle = start(
                "env", path, "bin/tool", "dashboard", "bundle", page.getParent().toString());
        assertTrue(end(bundle).contains("Mobula is built without its dashboard: it needs Node.js 20.19"));
        assertEquals(0, bundle.exitValue());
        assertTrue(Files.readString(page).contains("Install Node.js"));

        Process check = start("env", path, "bin/tool", "dashboard", "check");
        assertTrue(end(check).contains("The dashboard cannot be checked"));
        assertEquals(1, check.exitValue());
    }
}
