package io.mobula.cli.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.system.CommandFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs host.sh in the shell of this machine. */
@EnabledOnOs(OS.LINUX)
class HostShellTest {
    /** Keeps the table in the test's folder. */
    private static final String CRONTAB = "crontab() { if [ $1 = -l ]; then cat table; else cat >table; fi; }\n";

    private static final String LOGINCTL =
            "loginctl() { if [ $1 = show-user ]; then cat login; else [ -f allowed ] && echo Linger=yes >login; fi; }\nPATH=.:$PATH\n";

    @TempDir
    private Path dir;

    @Test
    void writesAnyTextUnchangedAndOnlyForItsOwner() throws Exception {
        String text = "'; touch x; ' $(touch x) `touch x` \\n %s \"ä\" }\n\n";

        assertEquals(Map.of("changed", "token"), call("put", "token", text));
        assertEquals(Map.of(), call("put", "token", text));

        assertEquals(text, Files.readString(dir.resolve("token")));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(dir.resolve("token"))));
        assertFalse(Files.exists(dir.resolve("x")));
    }

    @Test
    void deletesUnfinishedAndUnusedBundles() throws Exception {
        for (String name : List.of("java-1", "mobula-1", "mobula-2.part"))
            Files.createDirectories(dir.resolve("bundles/" + name));

        assertEquals(
                Set.of("java-1", "free-kib"),
                call("keep_bundles", "java-1", "mobula-2").keySet());
        assertEquals(List.of("java-1"), List.of(dir.resolve("bundles").toFile().list()));
    }

    @Test
    void hostsWithOneHomeShareTheFilesOfABundleAndDeleteOnlyTheirOwn() throws Exception {
        Path ofFirst = Files.createDirectories(dir.resolve("a/bundles/java-1")).resolve("release");
        Files.writeString(ofFirst, "25");
        Path ofSecond = dir.resolve("b/bundles/java-1/release");

        assertEquals(callIn("a", "first_in_home"), callIn("b", "first_in_home"));
        assertEquals("present", callIn("b", "keep_bundles", "java-1").get("java-1"));
        assertTrue(Files.isSameFile(ofFirst, ofSecond));

        callIn("a", "keep_bundles", "java-2");
        assertFalse(Files.exists(ofFirst));
        assertEquals("25", Files.readString(ofSecond));
    }

    @Test
    void letsTheUserLingerOnceOrSaysThatItIsRefused() throws Exception {
        assertEquals(Map.of(), call("linger"), "the host has no systemd");
        Files.writeString(dir.resolve("login"), "Linger=no");
        assertEquals(Map.of("linger", "refused"), call("linger"));
        Files.createFile(dir.resolve("allowed"));
        program("systemd-run", "exit 1");
        assertEquals(Map.of("linger", "without-scope"), call("linger"));
        Files.writeString(dir.resolve("login"), "Linger=no");
        program("systemd-run", "exit 0");
        assertEquals(Map.of("linger", "enabled"), call("linger"));
        assertEquals(Map.of(), call("linger"));
    }

    @Test
    void theSupervisorLeavesTheLoginOnlyIfTheUserLingers() throws Exception {
        program("systemd-run", "shift 3; SCOPE=own exec \"$@\"");
        Path java = program("java", "echo \"${SCOPE:-login} $*\" >started");
        Files.writeString(dir.resolve("installation"), java + "\na b.jar\n");
        Path started = dir.resolve("started");
        assertEquals(0, new ProcessBuilder("mkfifo", started.toString()).start().waitFor());

        for (var scope : Map.of("Linger=no", "login", "Linger=yes", "own").entrySet()) {
            Files.writeString(dir.resolve("login"), scope.getKey());
            Files.deleteIfExists(dir.resolve("process"));
            call("start", "Main");
            assertEquals(scope.getValue() + " -cp a b.jar Main\n", Files.readString(started));
        }
    }

    private Path program(String name, String script) throws IOException {
        Path file = Files.writeString(dir.resolve(name), "#!/bin/sh\n" + script + "\n");
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void aDiscardedCopyLeavesNothing() throws Exception {
        call("begin_bundle", "java-1");
        Files.writeString(dir.resolve("bundles/java-1.part/release"), "half");
        call("discard_bundle", "java-1");

        assertEquals(List.of(), List.of(dir.resolve("bundles").toFile().list()));
    }

    @Test
    void anotherProcessWithTheOldIdIsNoSupervisor() throws Exception {
        Files.writeString(dir.resolve("process"), ProcessHandle.current().pid() + " 1 an-earlier-boot\n");

        assertEquals("STOPPED", call("inspect").get("state"));
    }

    @Test
    void addsItsLineToTheCrontabOnceAndRemovesOnlyThatOne() throws Exception {
        Path table = Files.writeString(dir.resolve("table"), "@daily backup\n");
        call("at_boot", "yes");
        call("at_boot", "yes");
        assertEquals("@daily backup\n@reboot sh '" + dir.toRealPath() + "/start'\n", Files.readString(table));
        call("at_boot", "no");
        assertEquals("@daily backup\n", Files.readString(table));
    }

    @Test
    void findsAJdkThatOnlyAnInteractiveShellWouldKnow() throws Exception {
        Path bin = Files.createDirectories(dir.resolve(".sdkman/candidates/java/25-tem/bin"));
        for (String program : List.of("java", "javac"))
            Files.setPosixFilePermissions(
                    Files.writeString(bin.resolve(program), "echo from sdkman"),
                    PosixFilePermissions.fromString("rwx------"));

        assertTrue(run("describe_java").contains("from sdkman"));
    }

    @Test
    void takesTheFirstJavaThatIsNewEnough() {
        String settings = Stream.of(17, 25, 26, 21)
                .map("java.home = /jdk-%1$d\njava.specification.version = %1$d\n"::formatted)
                .collect(Collectors.joining());

        assertEquals(Path.of("/jdk-25"), Installer.javaHome("Linux aarch64", settings));
    }

    @Test
    void aSlowAnswerIsNoWrongClock() throws Exception {
        Map<String, String> answers = call("inspect");
        Instant there = Instant.ofEpochSecond(Long.parseLong(answers.get("seconds")));

        HostFacts.of(answers, there.minusSeconds(500), there.plusSeconds(500)).requireFitForNode();
        for (Instant here : List.of(there.minusSeconds(61), there.plusSeconds(61)))
            assertThrows(CommandFailed.class, HostFacts.of(answers, here, here)::requireFitForNode);
    }

    private Map<String, String> call(String... words) throws IOException, InterruptedException {
        return HostShell.answers(run(words));
    }

    private Map<String, String> callIn(String node, String... words) throws IOException, InterruptedException {
        return HostShell.answers(runIn(dir.resolve(node), words));
    }

    private String run(String... words) throws IOException, InterruptedException {
        return runIn(dir, words);
    }

    private String runIn(Path folder, String... words) throws IOException, InterruptedException {
        Path script = Files.writeString(
                dir.resolve("script"),
                CRONTAB + LOGINCTL + "printf Welcome\n" + HostShell.script(folder.toString(), List.of(List.of(words))));
        Process shell = new ProcessBuilder("env", "HOME=" + dir, "sh")
                .redirectInput(script.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(shell.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, shell.waitFor(), output);
        return output;
    }
}
