package io.mobula.reuse;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.code.JobLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the {@link Leftovers} in a JVM of their own, each after a new record of its state. */
@EnabledOnOs(OS.LINUX)
class JvmStateTest {
    private static final String NOTHING = "nothing";

    private record Case(Class<?> program, String finding) {}

    private static final List<Case> CASES = List.of(
            new Case(Leftovers.Tidy.class, NOTHING),
            new Case(Leftovers.PlatformThread.class, "the thread left still runs"),
            new Case(Leftovers.VirtualThread.class, "class loader"),
            new Case(Leftovers.DelayedWork.class, "class loader"),
            new Case(Leftovers.ShutdownHook.class, "class loader"),
            new Case(Leftovers.CachedObject.class, "class loader"),
            new Case(Leftovers.Property.class, "system property left"),
            new Case(Leftovers.RestoredProperty.class, "a property of the JDK"),
            new Case(Leftovers.DefaultLocale.class, "locale"),
            new Case(Leftovers.DefaultZone.class, "time zone"),
            new Case(Leftovers.StandardStream.class, "System.out"),
            new Case(Leftovers.Cookies.class, "CookieHandler"),
            new Case(Leftovers.SecurityProvider.class, "Security.removeProvider"),
            new Case(Leftovers.LogLevel.class, "Logger.setLevel"),
            new Case(Leftovers.RestoredErrorStream.class, "System.setErr"),
            new Case(Leftovers.ManagedBean.class, "registerMBean"),
            new Case(Leftovers.JdbcSetting.class, "DriverManager"),
            new Case(Leftovers.DeletionAtExit.class, "deleteOnExit"),
            new Case(Leftovers.NativeLibrary.class, "System.loadLibrary"),
            new Case(Leftovers.OpenFile.class, "data is still open"),
            new Case(Leftovers.OpenSocket.class, "socket:"),
            new Case(Leftovers.MappedFile.class, "data is still in memory"),
            new Case(Leftovers.ChildProcess.class, "the process"),
            new Case(Leftovers.NativeMemory.class, "native memory"),
            new Case(Leftovers.DirectMemory.class, "direct memory"),
            new Case(Leftovers.Heap.class, "heap memory"),
            new Case(Leftovers.TlsOfRuntime.class, NOTHING),
            new Case(Leftovers.DefaultTls.class, "the JDK has read"));

    private static final List<Object> CACHE = new ArrayList<>();

    @Test
    void findsEachKindOfStateAndNothingAfterATidyProgram(@TempDir Path folder) throws Exception {
        Path log = folder.resolve("log");
        Process jvm = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx96m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        JvmStateTest.class.getName(),
                        folder.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertEquals(0, jvm.waitFor(), Files.readString(log));
        } finally {
            jvm.destroyForcibly();
        }
        List<String> findings = Files.readAllLines(folder.resolve("findings"));
        assertAll(IntStream.range(0, CASES.size())
                .mapToObj(i -> () -> assertTrue(
                        findings.get(i).contains(CASES.get(i).finding()), CASES.get(i) + ": " + findings.get(i))));
    }

    public static void main(String[] arguments) throws Exception {
        Path file = Files.writeString(Path.of(arguments[0], "data"), "data");
        var findings = new ArrayList<String>();
        for (Case one : CASES) {
            if (one.program() == Leftovers.TlsOfRuntime.class) {
                // Not earlier, because this JVM has initialised less of the JDK than an executor has.
                WatchedProperties.install();
                CACHE.add((Callable<?>) JvmStateTest::tlsEngine);
            }
            JvmState before = JvmState.record();
            run(one.program(), file);
            Duration patience = one.finding().equals(NOTHING) ? Duration.ofSeconds(20) : Duration.ZERO;
            findings.add(before.leftBehind(patience).orElse(NOTHING));
        }
        Files.write(file.resolveSibling("findings"), findings);
    }

    private static SSLEngine tlsEngine() throws Exception {
        SSLContext context = SSLContext.getInstance("TLSv1.3");
        context.init(null, new TrustManager[0], null);
        return context.createSSLEngine();
    }

    private static void run(Class<?> program, Path file) throws Exception {
        Path classes = Path.of(
                program.getProtectionDomain().getCodeSource().getLocation().toURI());
        try (JobLoader loader = JobLoader.ofPaths("test", List.of(classes))) {
            Class<?> copy = loader.loadClass(program.getName());
            copy.getMethod("run", List.class, Path.class)
                    .invoke(copy.getConstructor().newInstance(), CACHE, file);
        }
    }
}
