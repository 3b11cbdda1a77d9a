package io.mobula.mixed;

import static io.mobula.mixed.FaultyAccount.VICTIM;
import static io.mobula.mixed.Workload.LIMIT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorCall;
import io.mobula.api.ActorsByKey;
import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.KeyOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.KeyAdmin;
import io.mobula.api.spi.KeyAdmin.FailedState;
import io.mobula.api.spi.KeyAdmin.FailedWork;
import io.mobula.python.PythonActor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/** Healthy accounts pay each other all the time, while the code of one account fails on demand. */
final class FaultyBank {
    private static final int HEALTHY_KEYS = 8;
    private static final int CLIENTS = 2;
    private static final String SCRIPT = "faulty_bank.py";

    /** It lets a healthy key start its Python worker on a busy machine. */
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);

    enum Language {
        JAVA,
        PYTHON
    }

    private final FaultyCluster cluster;
    private final Mobula mobula;
    private final Language language;
    private final String name;
    private final Path folder;
    private final Map<String, Long> expected = new ConcurrentHashMap<>();
    private final AtomicLong longestWaitNanos = new AtomicLong();
    private final AtomicLong payments = new AtomicLong();

    private FaultyBank(FaultyCluster cluster, Mobula mobula, Language language, Path parent) throws IOException {
        this.cluster = cluster;
        this.mobula = mobula;
        this.language = language;
        name = "bank in " + language;
        folder = Files.createTempDirectory(parent, "bank");
        Files.copy(
                Path.of("src/test/resources/mixed", SCRIPT),
                Files.createDirectory(folder.resolve("project")).resolve(SCRIPT));
    }

    /** Runs a bank of each language side by side. Each gets its faults in a drawn order. */
    static void drawFaults(FaultyCluster cluster, Mobula mobula, Path folder, Map<Language, List<Fault>> faults)
            throws Exception {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var runs = new ArrayList<Future<?>>();
            for (Language language : Language.values()) {
                List<Fault> order = Fault.shuffled(faults.get(language));
                runs.add(threads.submit(() -> {
                    new FaultyBank(cluster, mobula, language, folder).survive(order);
                    return language;
                }));
            }
            for (Future<?> run : runs) run.get();
        }
    }

    private void survive(List<Fault> faults) throws Exception {
        define(false);
        for (int key = 0; key < HEALTHY_KEYS; key++) pay("payer", "healthy " + key); // starts the processes
        for (String key : expected.keySet()) awaitBalance(key);
        var isOver = new AtomicBoolean();
        var clients = new ArrayList<Future<?>>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                AutoCloseable _ = () -> isOver.set(true)) {
            for (int i = 0; i < CLIENTS; i++) {
                var random = new Random(i);
                clients.add(threads.submit(() -> payUntil(isOver, random)));
            }
            for (Fault fault : faults) if (clients.stream().noneMatch(Future::isDone)) play(fault);
        }
        for (Future<?> client : clients) client.get();
        for (String key : expected.keySet()) awaitBalance(key);
        System.out.println("Each balance of the " + name + " is right after " + payments + " payments");
        mobula.byKey(Object.class, name).remove();
    }

    private boolean payUntil(AtomicBoolean isOver, Random random) throws InterruptedException {
        while (!isOver.get()) {
            pay("healthy " + random.nextInt(HEALTHY_KEYS), "healthy " + random.nextInt(HEALTHY_KEYS));
            Thread.sleep(200);
        }
        return true;
    }

    private void pay(String from, String to) {
        long beganNanos = System.nanoTime();
        var _ = call(from, account -> account.pay(to), "pay", to);
        longestWaitNanos.accumulateAndGet(System.nanoTime() - beganNanos, Math::max);
        payments.incrementAndGet();
        expected.merge(from, -1L, Long::sum);
        expected.merge(to, 1L, Long::sum);
    }

    /** The fault lasts until Mobula has dealt with it once. */
    private void play(Fault fault) throws Exception {
        long pid = call(VICTIM, FaultyAccount::pid, "pid");
        longestWaitNanos.set(0);
        long beganNanos = System.nanoTime();
        Path mark = Files.createFile(folder.resolve(fault.name()));
        if (fault == Fault.BAD_VERSION) define(true);
        pay("payer", VICTIM);
        switch (fault) {
            case THROWS, BAD_VERSION -> awaitFailure("the method fails");
            case FAILS_IN_CONSTRUCTOR -> awaitFailure("the constructor fails");
            case HANGS -> awaitFailure("longer than its timeout");
            case EXITS -> awaitFailure(language == Language.JAVA ? "its JVM has died" : "has lost its process");
            case LEAKS ->
                await(
                        "the leaking process is replaced",
                        () -> call(VICTIM, FaultyAccount::pid, "pid"),
                        now -> now != pid);
        }
        Files.delete(mark);
        // A send that crashes a JVM waits for the version that fixes it.
        if (fault == Fault.BAD_VERSION || isKeptInTheEnd(fault)) define(false);
        awaitBalance(VICTIM);
        await("no failure is left", this::failures, List::isEmpty);
        System.out.printf(
                "The %s has recovered from %s in %.1f s. Healthy calls took up to %.1f s%n",
                name, fault, (System.nanoTime() - beganNanos) / 1e9, longestWaitNanos.get() / 1e9);
    }

    /** The payer may learn of a failure only after the victim has answered again. */
    private boolean isKeptInTheEnd(Fault fault) throws Exception {
        return anyIsKept(await(
                "after " + fault + ", the " + name + " delivers or keeps the payment",
                this::failures,
                all -> anyIsKept(all) || expected.get(VICTIM).equals(balance(VICTIM))));
    }

    private static boolean anyIsKept(List<FailedWork> failures) {
        return failures.stream().anyMatch(work -> work.state() == FailedState.KEPT);
    }

    private long balance(String key) {
        return call(key, FaultyAccount::snapshot, "snapshot");
    }

    private List<FailedWork> failures() throws Exception {
        var keys = new KeyAdmin.Name(KeyAdmin.Name.DEFAULT_NAMESPACE, name);
        return await(
                        "the payer's shard answers",
                        () -> KeyAdmin.of(mobula).activity(keys, Optional.of("payer")),
                        activity -> activity.silentShards() == 0)
                .failed();
    }

    private void awaitFailure(String words) throws Exception {
        await(
                name + " lists: " + words,
                this::failures,
                all -> all.stream().anyMatch(work -> work.error().contains(words)));
    }

    private void awaitBalance(String key) throws Exception {
        await(key + " of the " + name + " has " + expected.get(key), () -> balance(key), expected.get(key)::equals);
    }

    /** Looks at a fixed interval, because the test prints how long it has waited. */
    @CanIgnoreReturnValue
    private static <T> T await(String claim, Callable<T> look, Predicate<T> wanted) throws Exception {
        long endNanos = System.nanoTime() + LIMIT.toNanos();
        while (true) {
            T seen = look.call();
            if (wanted.test(seen)) return seen;
            assertTrue(System.nanoTime() - endNanos < 0, () -> "never: " + claim + "; last seen: " + seen);
            Thread.sleep(200);
        }
    }

    private long call(String key, ActorCall<FaultyAccount, Long> inJava, String inPython, Object... arguments) {
        return switch (language) {
            case JAVA ->
                mobula.byKey(FaultyAccount.class, name).of(key).call(inJava).get(LIMIT);
            case PYTHON ->
                mobula.byKey(PythonActor.class, name)
                        .of(key)
                        .call(actor -> actor.call(Long.class, inPython, arguments))
                        .get(LIMIT);
        };
    }

    /** Each version is a job of its own, so its crashes spare the other work of the test. */
    private void define(boolean isBad) throws Exception {
        String marks = folder.toString();
        if (language == Language.PYTHON) {
            Process program = PythonWorkload.python(
                            cluster.dir(),
                            folder.resolve("project", SCRIPT),
                            name,
                            marks,
                            Boolean.toString(isBad),
                            Long.toString(CALL_TIMEOUT.toSeconds()))
                    .start();
            String output = new String(program.getInputStream().readAllBytes(), UTF_8);
            assertEquals(0, program.waitFor(), output);
            return;
        }
        try (Mobula program = cluster.connect()) {
            ActorsByKey<FaultyAccount> accounts = program.byKey(FaultyAccount.class, name);
            // Another option makes each definition a new version.
            KeyOptions options = KeyOptions.DEFAULT.callTimeout(CALL_TIMEOUT.plusNanos(payments.get()));
            accounts.define(options, key -> new FaultyAccount(accounts, key, marks, isBad));
        }
    }
}
