package io.mobula.mixed;

import static io.mobula.mixed.FaultyCluster.NODES;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.Mobula;
import io.mobula.api.resource.Resources;
import io.mobula.call.TestPorts;
import io.mobula.cluster.Until;
import io.mobula.mixed.FaultyService.Kind;
import io.mobula.serve.Handle;
import io.mobula.serve.Serve;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A model with a replica on each node. At each kill, every replica runs a call of a handle and an HTTP request. After the kills, {@link FaultyService} draws each fault of user code once. */
final class ServingWorkload implements Workload, AutoCloseable {
    private static final long PAUSE_MILLIS = 250;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<Future<?>> answers = new ArrayList<>();
    private final ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();
    private final Gate calls;
    private final Gate requests;
    private final Serve serve;
    private final Handle<Model> handle;
    private final URI uri;
    private final Path folder;

    record Question(Round round, int x) {
        int y() {
            return 1_000 * round.number() + x;
        }
    }

    record Answer(int y) {}

    record Model(Gate calls, Gate requests) {
        Answer call(Question question) throws Exception {
            calls.pass(question.round(), question.x());
            return new Answer(question.y());
        }

        Answer request(Question question) throws Exception {
            requests.pass(question.round(), question.x());
            return new Answer(question.y());
        }
    }

    @FunctionalInterface
    private interface Client {
        void ask(Question question) throws Exception;
    }

    ServingWorkload(Mobula mobula, Path folder) throws IOException {
        this.folder = folder;
        calls = Gate.in(folder.resolve("model-calls"), NODES);
        requests = Gate.in(folder.resolve("model-requests"), NODES);
        var model = new Model(calls, requests);
        serve = Serve.on(mobula).http(TestPorts.free());
        handle = serve.deployment("model", Model.class)
                .post("/answer", Question.class, Model::request)
                .replicas(NODES)
                .resources(Resources.cpus(0.1).and(FaultyCluster.REPLICA, 1))
                .maxOngoing(1_000)
                .timeout(LIMIT.multipliedBy(2))
                .deployTimeout(LIMIT)
                .deploy(() -> model);
        uri = serve.uri().resolve("/answer");
    }

    @Override
    public List<Gate> gates() {
        return List.of(calls, requests);
    }

    @Override
    public void begin(Round round) throws Exception {
        awaitReplicas();
        occupyReplicas(calls, round, this::call);
        occupyReplicas(requests, round, this::post);
    }

    private void awaitReplicas() throws Exception {
        Until.value(
                "all replicas are ready",
                LIMIT,
                () -> serve.status().deployments().getFirst().replicas(),
                replicas -> replicas.stream()
                                .filter(replica -> replica.state().equals("READY"))
                                .count()
                        == NODES);
    }

    /** A client cannot choose its replica, so this asks until each replica holds a question. */
    private void occupyReplicas(Gate gate, Round round, Client client) throws Exception {
        var asked = new AtomicInteger();
        Until.holds(gate + " reach all replicas", LIMIT, () -> {
            throwIfFailed();
            Map<Integer, Long> held = gate.processes(round);
            if (held.size() < asked.get()) return false;
            if (Set.copyOf(held.values()).size() >= NODES) return true;
            if (held.size() > NODES) Thread.sleep(PAUSE_MILLIS);
            var question = new Question(round, asked.getAndIncrement());
            answers.add(clients.submit(() -> {
                client.ask(question);
                return question;
            }));
            return false;
        });
    }

    private void call(Question question) {
        assertEquals(
                new Answer(question.y()),
                handle.call(model -> model.call(question)).get());
    }

    /** Repeats the request only if its connection breaks. The new listener may answer 503 until it knows the replicas. */
    private void post(Question question) throws InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(uri)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(
                        "{\"round\":\"" + question.round() + "\",\"x\":" + question.x() + "}"))
                .build();
        for (boolean isRepeat = false; ; isRepeat = true) {
            try {
                HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
                if (!isRepeat || response.statusCode() != 503) {
                    assertEquals("200 {\"y\":" + question.y() + "}", response.statusCode() + " " + response.body());
                    return;
                }
            } catch (IOException broken) {
                // The listener has died, and will return at the same address.
            }
            Thread.sleep(PAUSE_MILLIS);
        }
    }

    @Override
    public void finish(Round round, Set<Long> killed) throws Exception {
        for (Future<?> answer : answers) answer.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        answers.clear();
    }

    @Override
    public void check() throws Exception {
        serve.remove("model");
        // Java gets the faults that need no new JVM, which takes long to start.
        FaultyService.drawFaults(
                serve,
                folder,
                Map.of(
                        Kind.JAVA,
                        List.of(Fault.THROWS, Fault.BAD_VERSION),
                        Kind.PYTHON,
                        List.of(Fault.HANGS, Fault.EXITS),
                        Kind.SERVER,
                        List.of(Fault.LEAKS, Fault.FAILS_IN_CONSTRUCTOR)));
        assertEquals(List.of(), serve.status().deployments());
    }

    @Override
    public void throwIfFailed() throws Exception {
        for (Future<?> answer : answers) if (answer.isDone()) answer.get();
    }

    /** Keeps the deployment of a failed test, because its removal would wait for the held requests. */
    @Override
    public void close() {
        clients.shutdownNow();
        http.shutdownNow();
        serve.keep().close();
    }
}
