package io.mobula.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.mobula.api.ActorsByKey;
import io.mobula.api.Mobula;
import io.mobula.api.spi.KeyAdmin;
import io.mobula.cluster.TestCluster;
import io.mobula.compatibility.EarlierBank.Account;
import io.mobula.python.PythonActor;
import io.mobula.serve.Serve;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts the cluster of release {@code bab90e384} that was killed with the open work of {@link EarlierBank}. */
class StoredBankProcessIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Instant DAY_OF_WRITING = Instant.parse("2025-03-03T00:00:00Z");
    private static final KeyAdmin.Name ACCOUNTS = new KeyAdmin.Name("default", "accounts");

    @TempDir
    private static Path dir;

    private static TestCluster cluster;
    private static Mobula mobula;
    private static Serve serve;

    private final ActorsByKey<Account> accounts = mobula.byKey(Account.class, ACCOUNTS.name());

    @BeforeAll
    static void start() throws Exception {
        StoredData.unpack("bab90e384-bank.zip", dir);
        cluster = StoredData.startCluster(dir, "executor.spares=0", "api.port=off");
        mobula = cluster.connect();
        serve = Serve.on(mobula).keep().http(0); // waits for the stored listener, whose port may change
    }

    @AfterAll
    static void stop() throws IOException {
        try (var _ = cluster;
                var _ = mobula) {
            if (serve != null) serve.close();
        }
    }

    @Test
    void keysKeepTheirStateAndTheirOpenSendsArriveOnceAndInOrder() throws Exception {
        awaitEquals("[received 30, received 12]", () -> statement("bo"));
        assertEquals(List.of("ada", "bo", "cy"), accounts.keys().toList());
        assertEquals(
                EarlierBank.SLEEP_AFTER.toMillis(),
                KeyAdmin.of(mobula).summary(ACCOUNTS).orElseThrow().sleepAfterMillis());

        accounts.of("ada").run(account -> account.pay("bo", 5)).get(LIMIT);

        assertEquals("[opened 100, paid -30, paid -12, paid -5]", statement("ada"));
        awaitEquals("[received 30, received 12, received 5]", () -> statement("bo"));
    }

    @Test
    void aSavedMapHasTheEntriesOfItsFileAndItsLaterChanges() {
        var expected = new HashMap<>(Map.of("1", "changed"));
        for (int i = 2; i < EarlierBank.NOTES; i++) expected.put(Integer.toString(i), EarlierBank.NOTE);

        Map<String, String> notes =
                accounts.of("ada").call(account -> Map.copyOf(account.notes())).get(LIMIT);

        assertEquals(expected.keySet(), notes.keySet());
        expected.forEach((key, note) -> assertEquals(note, notes.get(key), key));
    }

    @Test
    void aDueTimerFiresWithoutACallAndALaterOneKeepsItsTime() throws Exception {
        awaitEquals(
                List.of("jubilee " + DAY_OF_WRITING.plus(EarlierBank.CENTURY)),
                () -> KeyAdmin.of(mobula).inspect(ACCOUNTS, "cy").orElseThrow().timers().stream()
                        .map(timer -> timer.name() + " " + timer.due().truncatedTo(ChronoUnit.DAYS))
                        .toList());
        assertEquals("[interest 1]", statement("cy"));
    }

    @Test
    void pythonKeysAndASavedActorKeepTheirCodeStateSendsAndTimers() throws Exception {
        assumeTrue(
                Programs.output(new ProcessBuilder("python3", "--version").start())
                        .startsWith("Python 3.11."),
                "The stored classes were pickled in Python 3.11, and run in no other version");
        ActorsByKey<PythonActor> wallets = mobula.byKey(PythonActor.class, "wallets");
        for (var wallet : Map.of("ada", "opened 100 EUR, paid -30 EUR, interest 1 EUR", "bo", "received 30 EUR")
                .entrySet())
            awaitEquals(
                    wallet.getValue(),
                    () -> wallets.of(wallet.getKey())
                            .call(actor -> actor.call(String.class, "statement"))
                            .get(LIMIT));

        var vault = mobula.find(PythonActor.class, "vault").orElseThrow();
        assertEquals(
                "opened 7 NOK",
                TestCluster.whenRestarted(() -> vault.call(actor -> actor.call(String.class, "statement"))));
    }

    @Test
    void aDeploymentWithKeysAnswersItsSubmittedRequestAndNewOnes() throws Exception {
        assertEquals("\"oslo lends 50\"", answer("GET", Files.readString(dir.resolve("location")), ""));
        assertEquals("\"rome lends 8\"", answer("PUT", "/loans/rome", "{\"cents\": 8}"));
    }

    @Test
    void aPythonDeploymentAndAServerStartFromTheirStoredFiles() throws Exception {
        assertEquals("21", answer("POST", "/convert", "{\"cents\": 7}"));
        String file = answer("GET", "/rates.py", "");
        assertTrue(file.contains("class Rates:"), file);
    }

    private String statement(String key) {
        return accounts.of(key).call(Account::statement).get(LIMIT);
    }

    /** Asks again while the stored replicas are replaced, or a submitted request runs. */
    private static String answer(String method, String path, String json) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(serve.uri().resolve(path))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(json))
                .timeout(LIMIT)
                .build();
        try (var client = HttpClient.newHttpClient()) {
            HttpResponse<String> answer = StoredData.poll(
                    () -> client.send(request, HttpResponse.BodyHandlers.ofString()),
                    last -> !List.of(202, 503, 504).contains(last.statusCode()));
            assertEquals(200, answer.statusCode(), answer.body());
            return answer.body().strip();
        }
    }

    private static <T> void awaitEquals(T expected, Callable<T> actual) throws Exception {
        assertEquals(expected, StoredData.poll(actual, expected::equals));
    }
}
