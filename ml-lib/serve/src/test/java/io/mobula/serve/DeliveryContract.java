package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.ActorQueueFullException;
import io.mobula.api.error.MobulaException;
import io.mobula.api.error.TaskTimedOutException;
import io.mobula.serve.Adder.Point;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests whose replica is lost, busy or slow, or whose client leaves. */
abstract class DeliveryContract extends ContractFixture {
    @Test
    void aReplicaThatDiesIsReplacedAndItsRequestsAreAnsweredByOthers() throws Exception {
        adder().replicas(2).maxOngoing(16).deploy(() -> new Adder(1));
        var answers = new ArrayList<CompletableFuture<HttpResponse<String>>>();
        for (int i = 0; i < 8; i++) answers.add(sendAsync("/held", "{\"x\":1,\"y\":2}"));
        until(() -> gate.entered() >= 8); // the requests of a replica that stalls run twice
        killFirstReplica();
        until(() -> replicas().stream().filter(r -> r.state().equals("READY")).count() == 2);
        gate.open();
        for (var each : answers)
            assertEquals(
                    "{\"sum\":3.0,\"version\":1}",
                    each.get(20, TimeUnit.SECONDS).body());
        until(() -> serve.status().deployments().getFirst().state() == ServeStatus.State.RUNNING);
    }

    @Test
    void withoutRetriesALostRequestIsReportedAsLost() throws Exception {
        adder().maxRetries(0).deploy(() -> new Adder(1));
        var lost = sendAsync("/held", "{\"x\":1,\"y\":2}");
        until(() -> gate.entered() == 1);
        killFirstReplica();
        HttpResponse<String> response = lost.get(20, TimeUnit.SECONDS);
        assertEquals(503, response.statusCode());
        assertEquals("1", response.headers().firstValue("Retry-After").orElseThrow());
    }

    @Test
    void aFullQueueIsRefusedWithRetryAfter() throws Exception {
        FileGate held = gate;
        Handle<Adder> handle = serve.deployment("small", Adder.class)
                .post("/small", Point.class, gate::add)
                .maxOngoing(1)
                .maxQueued(1)
                .deploy(() -> new Adder(1));
        var first = sendAsync("/small", "{\"x\":1,\"y\":2}");
        until(() -> gate.entered() == 1);
        var answers = new ArrayList<CompletableFuture<HttpResponse<String>>>();
        for (int i = 0; i < 3; i++) answers.add(sendAsync("/small", "{\"x\":1,\"y\":2}"));
        until(() -> answers.stream().filter(CompletableFuture::isDone).count() == 2);
        for (var each : answers) {
            if (!each.isDone()) continue;
            assertEquals(503, each.get().statusCode());
            assertTrue(each.get().headers().firstValue("Retry-After").isPresent());
        }
        handle.call(a -> held.add(
                a, new Point(1, 1))); // this process has its own queue: the call is sent, and one more can wait
        handle.call(a -> held.add(a, new Point(1, 1)));
        assertThrows(ActorQueueFullException.class, () -> handle.call(a -> held.add(a, new Point(1, 1))));
        gate.open();
        assertEquals(200, first.get(20, TimeUnit.SECONDS).statusCode());
    }

    @Test
    void aRequestThatTakesTooLongIsGivenUp() throws Exception {
        FileGate held = gate;
        Handle<Adder> handle = adder().timeout(Duration.ofMillis(200)).deploy(() -> new Adder(1));
        assertTrue(answer("/held", "{\"x\":1,\"y\":2}").startsWith("504 "));
        assertThrows(
                TaskTimedOutException.class,
                () -> handle.withTimeout(Duration.ofMillis(100))
                        .call(a -> held.add(a, new Point(1, 1)))
                        .get());
    }

    @Test
    void aClientThatGoesAwayEndsItsRequestInTheReplica() throws Exception {
        adder().maxOngoing(1).deploy(() -> new Adder(1));
        byte[] request =
                "POST /held HTTP/1.1\r\nHost: h\r\nContent-Type: application/json\r\nContent-Length: 13\r\n\r\n{\"x\":1,\"y\":2}"
                        .getBytes(StandardCharsets.US_ASCII);
        try (var socket = new Socket(serve.uri().getHost(), serve.uri().getPort())) {
            socket.getOutputStream().write(request);
            until(() -> gate.entered() == 1);
        }
        // The gate stays closed, so only the end of that request makes room for this one.
        assertEquals("200 {\"sum\":3.0,\"version\":1}", answer("/add", "{\"x\":1,\"y\":2}"));
    }

    @Test
    void requestsWaitForAReplacementWhileTheHealthCheckFails(@TempDir Path folder) throws Exception {
        String hold = folder.resolve("hold").toString();
        Handle<Adder> handle = adder().deploy(() -> {
            while (Files.exists(Path.of(hold))) Thread.sleep(5);
            return new Adder(1);
        });
        Files.createFile(Path.of(hold));
        killFirstReplica();
        until(() -> send(at("/-/healthz").build()).statusCode() == 503);
        var posted = sendAsync("/add", "{\"x\":1,\"y\":2}");
        Handle<Adder> hasty = handle.withTimeout(Duration.ofMillis(20));
        until(() -> assertThrows(MobulaException.class, hasty.call(a -> a.add(new Point(1, 2)))::get)
                .getMessage()
                .contains("after 20 ms: none of its replicas is ready"));

        var waiting = handle.call(a -> a.add(new Point(1, 2)));
        Files.delete(Path.of(hold));
        assertEquals(3, waiting.get().sum());
        assertEquals(200, posted.get().statusCode());
    }
}
