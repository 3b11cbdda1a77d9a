package io.mobula.cluster;

import static io.mobula.cluster.LocalCluster.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.access.NamedToken;
import io.mobula.api.Mobula;
import io.mobula.api.Secret;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SecretMask;
import io.mobula.api.spi.system.ProcessVariables;
import io.mobula.call.ProjectTokens;
import io.mobula.call.Token;
import io.mobula.credential.Grants;
import io.mobula.credential.JobToken;
import io.mobula.submit.Jars;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** An executor runs the next job of its owner, unless the last one has left something in it. */
@EnabledOnOs(OS.LINUX)
class KeptExecutorProcessIT {
    private static final String PASSWORD = "the-password-of-an-earlier-job";
    private static final List<Object> STATIC = new ArrayList<>();

    /** A job may come before the first spare, and on a busy machine threads may end too late. */
    private static final int MAX_TRIES = 4;

    private static LocalCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster = LocalCluster.start(1, List.of("api.port=off"));
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
    }

    private static ProcessHandle executorOf(Mobula job) {
        return ProcessHandle.of(job.submit(() -> ProcessHandle.current().pid()).get(LIMIT))
                .orElseThrow();
    }

    private static List<String> logged(String text) throws Exception {
        return Files.readAllLines(cluster.dir().resolve("logs/node-1.log")).stream()
                .filter(line -> line.contains(text))
                .toList();
    }

    /** Runs the program, and returns its executor when that is a spare again or has exited. */
    private static ProcessHandle run(Consumer<Mobula> program) throws Exception {
        ProcessHandle executor;
        String kept;
        int before;
        try (Mobula job = cluster.connect()) {
            executor = executorOf(job);
            kept = "pid " + executor.pid() + " waits for the next job";
            before = logged(kept).size();
            program.accept(job);
        }
        Until.holds(
                "the job's executor is done",
                LIMIT,
                () -> !executor.isAlive() || logged(kept).size() > before);
        return executor;
    }

    private static ProcessHandle keptAfter(Consumer<Mobula> program) throws Exception {
        for (int tries = 0; tries < MAX_TRIES; tries++) {
            ProcessHandle executor = run(program);
            if (executor.isAlive()) return executor;
            var _ = spareOf(cluster);
        }
        throw new AssertionError(logged("is not kept"));
    }

    record Point(int x, List<String> names) {}

    @Test
    void theNextJobGetsTheProcessWithoutStaticsSecretsOrCredentials() throws Exception {
        var token = new AtomicReference<String>();
        ProcessHandle kept = keptAfter(job -> {
            var _ = job.secrets().set("db", PASSWORD);
            var large = job.submit(() -> new byte[1 << 20]);
            var actor = job.start(() -> new ArrayList<Object>(List.of(large)));
            var point = new Point(1, List.of("a"));
            assertTrue(actor.call(list -> list.add(point) && STATIC.add(large) && STATIC.add(large.get()))
                    .get(LIMIT));
            assertEquals(1 << 20, large.get(LIMIT).length);
            assertThrows(
                    MobulaException.class,
                    () -> job.submit(() -> Integer.parseInt("x")).get(LIMIT));
            token.set(job.submit(() -> {
                        System.out.println(Secret.read("db").reveal());
                        return System.getProperty(ProcessVariables.JOB_TOKEN_PROPERTY);
                    })
                    .get(LIMIT));
        });
        assertEquals(kept, run(next -> {
            assertEquals(0, next.submit(() -> STATIC.size()).get(LIMIT));
            assertEquals(
                    PASSWORD,
                    next.submit(() -> SecretMask.ofProcess().apply(PASSWORD)).get(LIMIT));
            assertThrows(MobulaException.class, () -> JobToken.redeem(token.get()));
        }));
    }

    @Test
    void aJobThatLeavesAThreadEndsItsProcess() throws Exception {
        ProcessHandle kept = keptAfter(_ -> {});
        assertEquals(
                kept,
                run(job -> job.submit(() -> Thread.startVirtualThread(() -> new Semaphore(0).acquireUninterruptibly())
                                .threadId())
                        .get(LIMIT)));
        assertFalse(kept.isAlive());
    }

    @Test
    void aJobCanSetAPropertyThatTheJdkHasReadForAnEarlierJob() throws Exception {
        String data = Files.writeString(cluster.dir().resolve("currencies"), "JP=JPZ,999,0")
                .toString();
        ProcessHandle kept = keptAfter(job -> assertEquals(
                Properties.class,
                job.submit(() -> System.getProperties()).get(LIMIT).getClass()));
        assertEquals(
                kept, run(job -> assertEquals("JPY", job.submit(() -> yen()).get(LIMIT))));
        var _ = run(job ->
                assertEquals("JPZ", job.submit(() -> OwnCurrencies.yenIn(data)).get(LIMIT)));
    }

    private static String yen() {
        return Currency.getInstance(Locale.JAPAN).getCurrencyCode();
    }

    /** A class of its own, because loading it ends an executor. */
    private static final class OwnCurrencies {
        static String yenIn(String data) {
            System.setProperty("java.util.currency.data", data);
            return yen();
        }
    }

    @Test
    void aSubmittedJobEndsItsProcessAlthoughItHasTheClustersToken(@TempDir Path folder) throws Exception {
        String source = """
                public class Pid {
                    public static void main(String[] words) {
                        try (var job = io.mobula.api.Mobula.connect()) {
                            IO.println(job.submit(() -> ProcessHandle.current().pid()).get());
                        }
                    }
                }
                """;
        Path jar = folder.resolve("pid.jar");
        Jars.compile(jar, Optional.of("Pid"), Map.of("Pid", source));
        try (var own = LocalCluster.start(1, List.of("api.port=off"))) {
            ProcessHandle spare = spareOf(own);
            assertEquals(
                    String.valueOf(spare.pid()),
                    CommandLine.run(own, 0, "submit", jar.toString()).strip());
            assertEndsUnchecked(own, spare);
        }
    }

    @Tag("slow")
    @Test
    void aKeepOfZeroEndsEachProcessWithItsJob() throws Exception {
        try (var own = LocalCluster.start(1, List.of("api.port=off", "executor.keep=0"))) {
            ProcessHandle spare = spareOf(own);
            try (Mobula job = own.connect()) {
                assertEquals(spare, executorOf(job));
            }
            assertEndsUnchecked(own, spare);
        }
    }

    private static ProcessHandle spareOf(LocalCluster idle) throws Exception {
        ProcessHandle node = idle.process("node-1");
        Supplier<Optional<ProcessHandle>> spare = () -> node.children()
                .filter(child -> child.info().command().orElse("").endsWith("java"))
                .findAny();
        var found = new AtomicReference<ProcessHandle>();
        Until.holds("a spare has started", LIMIT, () -> {
            spare.get().ifPresent(found::set);
            return found.get() != null;
        });
        return found.get();
    }

    private static void assertEndsUnchecked(LocalCluster own, ProcessHandle executor) throws Exception {
        Until.holds("the executor has ended", LIMIT, () -> !executor.isAlive());
        String log = Files.readString(own.dir().resolve("logs/node-1.log"));
        assertFalse(log.contains("waits for the next job") || log.contains("is not kept"), log);
    }

    @Test
    void anotherTokenGetsAnotherProcess() throws Exception {
        String token = NamedToken.PREFIX + "ab".repeat(32);
        var named = new NamedToken(
                "other",
                Grants.parse("runner"),
                Optional.empty(),
                Instant.now(),
                "test",
                ProjectTokens.hash(Token.of(token)));
        var _ = run(admin ->
                RunStorage.of(admin).wholeJournal().write(named.creation()).join());
        ProcessHandle kept = keptAfter(_ -> {});
        try (Mobula other = Mobula.connect(cluster.options().withToken(token))) {
            assertNotEquals(kept, executorOf(other));
        }
    }

    @Test
    void aJobSurvivesTheDeathOfAKeptProcess() throws Exception {
        ProcessHandle kept = keptAfter(_ -> {});
        var _ = run(job -> {
            assertEquals(kept, executorOf(job));
            kept.destroyForcibly();
            kept.onExit().join();
            assertNotEquals(kept, executorOf(job));
        });
    }

    @Test
    void sigtermEndsAProcessThatWaits() throws Exception {
        ProcessHandle kept = keptAfter(_ -> {});
        kept.destroy();
        Until.holds("it has ended", LIMIT, () -> !kept.isAlive());
    }
}
