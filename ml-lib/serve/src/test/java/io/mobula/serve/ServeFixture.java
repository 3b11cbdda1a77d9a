package io.mobula.serve;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.serve.Adder.Point;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Opens a session, a listener and an HTTP client for each test of serving. */
abstract class ServeFixture {
    /** The Mobula folder of a session that stores runs, such as rollouts. */
    @TempDir
    Path directory;

    Mobula mobula;
    Serve serve;
    HttpClient http;

    abstract Mobula connect();

    void disconnect(Mobula session) {
        session.close();
    }

    List<ServeStatus.ReplicaStatus> replicas() {
        return serve.status().deployments().stream()
                .flatMap(d -> d.replicas().stream())
                .toList();
    }

    ActorHandle<Replica> firstReplica() {
        String id = replicas().getFirst().id();
        return mobula.withNamespace(Serve.NAMESPACE)
                .find(Replica.class, "replica " + id)
                .orElseThrow();
    }

    void killFirstReplica() {
        firstReplica().kill();
    }

    @BeforeEach
    void open() {
        mobula = connect();
        serve = Serve.on(mobula).http(0);
        http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    }

    @AfterEach
    void close() {
        Adder.GATE.release(1_000);
        serve.close();
        Adder.GATE.drainPermits();
        Adder.ENTERED.set(0);
        disconnect(mobula);
        http.close();
    }

    Deployment<Adder> adder() {
        return serve.deployment("adder", Adder.class)
                .post("/add", Point.class, Adder::add)
                .post("/fail", Point.class, Adder::fail)
                .post("/gated", Point.class, Adder::gated)
                .postBatched("/many", Point.class, Adder::addAll)
                .inference(Adder.DOUBLES, Adder::infer);
    }

    HttpRequest.Builder at(String path) {
        return HttpRequest.newBuilder(serve.uri().resolve(path));
    }

    HttpRequest post(String path, String body) {
        return at(path).POST(HttpRequest.BodyPublishers.ofString(body))
                .header("Content-Type", "application/json")
                .build();
    }

    HttpResponse<String> send(HttpRequest request) throws Exception {
        return http.send(request, HttpResponse.BodyHandlers.ofString());
    }

    String answer(String path, String body) throws Exception {
        HttpResponse<String> response = send(post(path, body));
        return response.statusCode() + " " + response.body();
    }

    CompletableFuture<HttpResponse<String>> sendAsync(String path, String body) {
        return http.sendAsync(post(path, body), HttpResponse.BodyHandlers.ofString());
    }

    @FunctionalInterface
    interface Condition {
        boolean holds() throws Exception;
    }

    static void until(Condition condition) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(90);
        while (!condition.holds()) {
            if (System.nanoTime() > deadline) throw new AssertionError("it never came true");
            TimeUnit.MILLISECONDS.sleep(5);
        }
    }
}
