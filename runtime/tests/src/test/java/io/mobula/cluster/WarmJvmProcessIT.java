package io.mobula.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.mobula.submit.Jars;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls the real scripts from a shell, and checks that a warm JVM behaves like a new one. */
@EnabledOnOs(OS.LINUX)
class WarmJvmProcessIT {
    /** Builds the path of its process from parts, because the whole path would get it a new JVM. */
    private static final String PROBE = """
            import io.mobula.api.Mobula;
            import java.nio.file.*;
            import java.util.*;
            import java.util.concurrent.*;
            import java.util.concurrent.locks.LockSupport;
            public class Probe {
                static int runs;
                public static void main(String[] words) throws Exception {
                    Files.writeString(Path.of("jvm"), Files.readSymbolicLink(Path.of("/proc", "self")).toString());
                    Thread main = Thread.currentThread();
                    switch (words[0]) {
                        case "echo" -> IO.println(List.of(words) + " " + ++runs + " " + main.getName());
                        case "both" -> { IO.println("a"); System.err.println("b"); IO.println("c"); }
                        case "read" -> IO.println("read " + new Scanner(System.in).nextLine());
                        case "flood" -> { while (!System.out.checkError()) IO.println("y"); }
                        case "throw" -> throw new IllegalStateException("wrong");
                        case "exit" -> { IO.println("once"); System.exit(7); }
                        case "late" -> new Thread(new FutureTask<>(() -> { main.join(); Thread.sleep(400); IO.println("late"); return 0; })).start();
                        case "wait" -> { hook(); IO.println("ready"); forever(); }
                        case "task" -> CompletableFuture.runAsync(() -> {
                            try (Mobula mobula = Mobula.connect()) {
                                IO.println(mobula.submit(() -> io.mobula.api.spi.ThisProgram.loader(Mobula.class).loadClass("Probe").getName()).get());
                            }
                        }).join();
                        case "hook" -> {
                            var last = CompletableFuture.runAsync(() -> IO.println("daemon"), CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS));
                            io.mobula.api.spi.system.ShutdownTask.register("test", java.time.Duration.ofMinutes(1), () -> { last.join(); IO.println("hook"); });
                        }
                        case "daemon" -> Thread.ofPlatform().name("left").daemon().start(Probe::forever);
                        case "virtual" -> Thread.startVirtualThread(Probe::forever);
                        case "locale" -> Locale.setDefault(Locale.ITALY);
                        case "out" -> System.out.close();
                        case "in" -> System.in.close();
                        case "secret" -> io.mobula.api.spi.SecretMask.addToProcess("password");
                        case "session" -> Mobula.connect().submit(() -> 1).get();
                        default -> {}
                    }
                }
                static void hook() { io.mobula.api.spi.system.ShutdownTask.register("test", java.time.Duration.ofMinutes(1), () -> IO.println("hook")); }
                static void forever() { while (true) LockSupport.park(); }
            }
            """;

    /** Fixes the shell's own variables, so that all calls have the same key. */
    private static final String PRELUDE = """
            run=(env --default-signal SHLVL=1 _= "the installation/mobula" run)
            probe() { "${run[@]}" probe.jar "$@"; }
            """;

    @TempDir
    private static Path folder;

    @BeforeAll
    static void install() throws Exception {
        assumeTrue(start("((BASH_VERSINFO[0] * 100 + BASH_VERSINFO[1] >= 501))").waitFor() == 0, "needs bash 5.1");
        ScriptInstallation.make(folder.resolve("the installation"));
        Jars.compile(folder.resolve("probe.jar"), Optional.of("Probe"), Map.of("Probe", PROBE));
        assertEquals("notes", shell("probe nothing; ls mobula-warm-*"), "a single call leaves no JVM");
    }

    @AfterAll
    static void theJvmsEndWhenTheirSlotsAreDeleted() throws Exception {
        for (String pid : shell("cat mobula-warm-*/*/pid 2>/dev/null; rm -rf mobula-warm-*")
                .lines()
                .toList()) awaitEnd(Long.parseLong(pid));
    }

    @Test
    void callsShareAJvmButNoStatics() throws Exception {
        long jvm = warmJvm();
        assertEquals("[echo, a b, , x\ny] 1 main\n[echo] 1 main", shell("probe echo 'a b' '' $'x\\ny'; probe echo"));
        assertEquals("late\nafter", shell("probe late; echo after"));
        assertEquals("Probe", shell("probe task"));
        String thrown = shell("probe throw; echo $?");
        assertEquals(jvm, lastJvm());
        assertEquals(shell("MOBULA_WARM=off probe throw; echo $?"), thrown);
    }

    @Test
    void filesKeepTheirPositionAndPipesTheirUnreadInput() throws Exception {
        long jvm = warmJvm();
        assertEquals("1\na\nb\nc\n2", shell("{ echo 1; probe both; echo 2; } >all 2>&1; cat all"));
        assertEquals("b\na\nc", shell("probe both >out 2>err; cat err out"));
        assertEquals("1", shell("probe echo 1<out 2>err; echo $?"), "the output cannot be written");
        assertEquals("kept", shell("echo kept | { probe nothing; cat; }"));
        assertEquals("read 1\nread 3", shell("printf '1\\n2\\n' | probe read; echo 3 | probe read"));
        assertEquals(jvm, lastJvm());
        assertEquals("y", shell("probe flood | head -1"));
    }

    @Test
    void aProgramThatExitsRunsOnceAndThenGetsNewJvms() throws Exception {
        long jvm = warmJvm();
        assertEquals("once\n7", shell("probe exit; echo $?"));
        assertEquals(jvm, lastJvm());
        assertNewJvm("probe nothing");
    }

    @Test
    void hooksRunBeforeTheCallEnds() throws Exception {
        long jvm = warmJvm();
        assertEquals("daemon\nhook\n0", shell("probe hook; echo $?"));
        assertEquals(jvm, lastJvm());
    }

    @Test
    void aDaemonThreadEndsTheJvmBeforeItsCheck() throws Exception {
        long jvm = warmJvm();
        assertEquals("0", shell("probe daemon; echo $?"));
        assertEquals(Optional.empty(), ProcessHandle.of(jvm));
        assertTrue(shell("cat mobula-warm-*/*/log").contains("the daemon thread left still runs"));
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"virtual", "locale", "out", "in", "secret", "session"})
    void stateThatIsLeftBehindEndsTheJvm(String kind) throws Exception {
        long jvm = warmJvm();
        assertEquals("0", shell("probe " + kind + "; echo $?"));
        assertEquals(jvm, lastJvm());
        assertEquals(Optional.empty(), ProcessHandle.of(jvm));
    }

    @ParameterizedTest
    @CsvSource({"INT, 130, hook", "TERM, 143, hook", "HUP, 129, hook", "KILL, 137,"})
    void signalsEndTheProgram(String signal, int code, String lastLine) throws Exception {
        long jvm = warmJvm();
        Process script = waitingIn(jvm);
        shell("kill -" + signal + " " + script.pid());
        assertEquals(lastLine, script.inputReader().readLine());
        assertEquals(code, script.waitFor());
        awaitEnd(jvm);
    }

    @Test
    void aBusyJvmServesNoOtherCallAndPrintsItsThreads() throws Exception {
        Process script = waitingIn(warmJvm());
        try {
            assertNewJvm("probe nothing");
            shell("kill -QUIT " + script.pid());
            assertTrue(script.inputReader().lines().anyMatch(line -> line.contains("Probe.forever")));
        } finally {
            script.destroy();
            script.waitFor();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "COLOUR=red probe nothing",
                "umask 037; probe nothing",
                "ulimit -n 500; probe nothing",
                "export MOBULA_WARM=off; probe nothing; probe nothing",
                "export SLURM_JOB_ID=7; probe nothing; probe nothing",
                "probe nothing <(echo)",
                "probe nothing <probe.jar",
                "chmod 755 mobula-warm-*; probe nothing; probe nothing; chmod 700 mobula-warm-*"
            })
    void aCallThatCouldNoticeTheDifferenceGetsANewJvm(String line) throws Exception {
        warmJvm();
        assertNewJvm(line);
    }

    @Test
    void aChangedSourceFileRunsItsNewCode() throws Exception {
        long jvm = warmJvm();
        for (String word : List.of("one", "two")) {
            Files.writeString(
                    folder.resolve("Say.java"),
                    "void main() throws Exception { IO.println(\"%s \" + Files.readSymbolicLink(Path.of(\"/proc\", \"self\"))); }"
                            .formatted(word));
            assertEquals(word + " " + jvm, shell("\"${run[@]}\" Say.java"));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ClassLoader.getSystemClassLoader().loadClass(\"Own\")",
                "ProcessHandle.current()",
                "enum Site { NORTH } new java.util.HashSet<Site>().add(Site.NORTH)",
                "com.typesafe.config.ConfigFactory.invalidateCaches()",
                "System.setProperty(\"javax.net.ssl.trustStore\", \"own\")"
            })
    void aProgramThatUsesItsProcessRunsOnceInANewJvm(String use) throws Exception {
        long jvm = warmJvm();
        String source = "public class Own { void main() throws Exception { IO.println(\"once\"); " + use + "; } }";
        String jar = "own" + use.hashCode() + ".jar";
        Jars.compile(folder.resolve(jar), Optional.of("Own"), Map.of("Own", source));
        assertEquals("once", shell("truncate -s 0 mobula-warm-*/*/log; \"${run[@]}\" " + jar));
        assertTrue(shell("cat mobula-warm-*/*/log").matches("(?s).*gets a new JVM: Own\\S*class uses.*"));
        assertEquals(jvm, warmJvm());
    }

    @Test
    void aCommandPrintsTheSameInAWarmJvm() throws Exception {
        String line = "'the installation/mobula' status --nonsense; echo $?";
        String first = shell(line);
        assertTrue(first.endsWith("--help\n2"), first);
        assertEquals(first, shell(line));
        assertEquals(first, shell(line));
        assertEquals(
                "1",
                shell("for pid in $(cat mobula-warm-*/*/pid); do grep -ls Xmx128m /proc/$pid/cmdline; done | wc -l"));
    }

    private static Process waitingIn(long jvm) throws Exception {
        Process script = start("exec \"${run[@]}\" probe.jar wait");
        assertEquals("ready", script.inputReader().readLine());
        assertEquals(jvm, lastJvm());
        return script;
    }

    /** Forgets which programs were unfit, and returns the JVM that will serve the next call. */
    private static long warmJvm() throws Exception {
        assertEquals("", shell("sed -i /unfit/d mobula-warm-*/notes; probe nothing"));
        assertTrue(ProcessHandle.of(lastJvm()).isPresent(), shell("cat mobula-warm-*/*/log"));
        return lastJvm();
    }

    private static void assertNewJvm(String line) throws Exception {
        assertEquals("", shell("rm jvm; " + line));
        assertEquals("", shell("grep -x " + lastJvm() + " mobula-warm-*/*/pid"));
    }

    private static long lastJvm() throws IOException {
        return Long.parseLong(Files.readString(folder.resolve("jvm")));
    }

    private static void awaitEnd(long pid) throws InterruptedException {
        while (ProcessHandle.of(pid).isPresent()) Thread.sleep(20);
    }

    /** Returns when no process holds the shell's output any more. */
    private static String shell(String line) throws Exception {
        return new String(start("{ " + line + "; } 2>&1 | cat").getInputStream().readAllBytes(), UTF_8).strip();
    }

    private static Process start(String line) throws IOException {
        var builder = new ProcessBuilder("bash", "-c", PRELUDE + line).directory(folder.toFile());
        Map<String, String> variables = builder.environment();
        variables.keySet().removeIf(name -> name.startsWith("MOBULA_") || name.matches(".*JAVA.*_OPTIONS"));
        variables.put("MOBULA_JDK", System.getProperty("java.home"));
        variables.put("MOBULA_DIR", folder.resolve("home").toString());
        variables.put("XDG_CACHE_HOME", folder.resolve("cache").toString());
        variables.put("XDG_RUNTIME_DIR", folder.toString());
        return builder.redirectErrorStream(true).start();
    }
}
