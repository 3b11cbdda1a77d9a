package io.mobula.bench;

import io.mobula.bench.KeySoakService.Answer;
import io.mobula.bench.KeySoakService.Turn;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/** The clients of a {@link KeySoak}. They count the turns of each session, and compare every answer with that count. */
final class KeySoakClients implements AutoCloseable {
    private static final int CLIENTS = 6;

    /** With this many, a session often falls asleep between two turns. */
    private static final int SESSIONS_PER_CLIENT = 10;

    private static final int TURNS_PER_SESSION = 10;
    private static final int MODELS_IN_USE = 20;
    private static final int SECONDS_PER_NEW_MODEL = 5;
    private static final double SHARE_OF_DIRECT_CALLS = 0.25;
    private static final Duration TURN_PAUSE = Duration.ofMillis(600);
    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final RepeatedWork work = new RepeatedWork(CLIENTS + 1);
    private final Random random = new Random();
    private final long startNanos = System.nanoTime();
    private final LongAccumulator longestNanos = new LongAccumulator(Math::max, 0);
    private final KeySoakService service;
    private final URI route;

    /** The acknowledged turns of each open session. */
    private final Map<String, Integer> turns = new ConcurrentHashMap<>();

    private volatile int minVersion;
    private volatile Duration turnPause = Duration.ZERO;

    KeySoakClients(KeySoakService service, URI listener) {
        this.service = service;
        this.route = listener.resolve(KeySoakService.PATH);
        work.repeat("turns", PAUSE, () -> takeTurn(KeySoakService.LARGE_SESSION));
        for (int client = 0; client < CLIENTS; client++) {
            String name = "client-" + client;
            var endedSessions = new int[SESSIONS_PER_CLIENT];
            work.repeat("turns", Duration.ofMillis(1), () -> {
                Thread.sleep(turnPause);
                int slot = random.nextInt(SESSIONS_PER_CLIENT);
                String session = name + "/" + slot + "/" + endedSessions[slot];
                if (turns.getOrDefault(session, 0) >= TURNS_PER_SESSION) {
                    endedSessions[slot]++;
                    end(session);
                    session = name + "/" + slot + "/" + endedSessions[slot];
                }
                takeTurn(session);
            });
        }
    }

    /** Until now the clients have run at full speed, so that the JVMs compile the code of a turn early. */
    void endBurst() {
        turnPause = TURN_PAUSE;
    }

    /** Requests that begin from now on must reach this version of the models and sessions. */
    void expectVersion(int version) {
        minVersion = version;
    }

    private void takeTurn(String session) throws IOException, InterruptedException {
        int number = turns.getOrDefault(session, 0) + 1;
        long begunNanos = System.nanoTime();
        int counted = random.nextDouble() < SHARE_OF_DIRECT_CALLS
                ? service.add(session).get(LIMIT)
                : ask(new Turn(chooseModel(), session, number));
        longestNanos.accumulate(System.nanoTime() - begunNanos);
        turns.put(session, counted); // so that one wrong count is one failure
        compare(session, number, counted);
    }

    private String chooseModel() {
        int oldest = (int) Timing.secondsSince(startNanos) / SECONDS_PER_NEW_MODEL;
        return "model-" + (oldest + random.nextInt(MODELS_IN_USE));
    }

    private int ask(Turn turn) throws IOException, InterruptedException {
        int version = minVersion;
        HttpResponse<String> response = send(HttpRequest.newBuilder(route)
                .header("Content-Type", "application/json")
                .timeout(LIMIT)
                .POST(HttpRequest.BodyPublishers.ofString(JsonMapper.shared().writeValueAsString(turn)))
                .build());
        if (response.statusCode() != 200)
            throw new IOException(turn + " got status " + response.statusCode() + ": " + response.body());
        Answer answer = JsonMapper.shared().readValue(response.body(), Answer.class);
        if (!answer.model().equals(turn.model()) || answer.version() < version)
            throw new IOException(turn + " for version " + version + " got " + answer);
        work.count("HTTP answers");
        return answer.turns();
    }

    /** Repeats the request while the listener moves to another node. */
    private HttpResponse<String> send(HttpRequest request) throws IOException, InterruptedException {
        for (long begunNanos = System.nanoTime(); ; Thread.sleep(PAUSE)) {
            boolean isLate = Timing.secondsSince(begunNanos) > LIMIT.toSeconds();
            try {
                HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
                if (response.statusCode() != 503 || isLate) return response;
                work.count("repeats after status 503");
            } catch (IOException noListener) {
                if (isLate) throw noListener;
                work.count("repeats without a listener");
            }
        }
    }

    private void end(String session) throws IOException {
        compare(session, turns.remove(session), service.turns(session).get(LIMIT));
        if (random.nextBoolean()) {
            service.sessions().of(session).delete().get(LIMIT);
            work.count("deletions");
        } else {
            service.expire(session).get(LIMIT);
            work.count("expiries");
        }
    }

    private static void compare(String session, int acknowledged, int counted) throws IOException {
        if (counted != acknowledged)
            throw new IOException("The session %s has %d turns, not %d".formatted(session, counted, acknowledged));
    }

    /** Stops the clients, ends the open sessions, and returns whether all work has succeeded and no key is left. */
    boolean finish() {
        work.finish();
        work.attempt("final checks", () -> {
            for (String session : List.copyOf(turns.keySet())) end(session);
            for (long begunNanos = System.nanoTime(); ; Thread.sleep(PAUSE)) {
                Set<String> left = service.sessions().keys().collect(Collectors.toSet());
                if (left.isEmpty()) return;
                if (Timing.secondsSince(begunNanos) > LIMIT.toSeconds())
                    throw new IOException("These keys were neither deleted nor have expired: " + left);
            }
        });
        return work.hasSucceededWith("HTTP answers");
    }

    String summary() {
        return "%s Longest turn: %.1f s.".formatted(work.summary(), longestNanos.get() / 1e9);
    }

    @Override
    public void close() {
        work.close();
        http.shutdownNow();
    }
}
