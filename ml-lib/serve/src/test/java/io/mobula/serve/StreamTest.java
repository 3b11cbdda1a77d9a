package io.mobula.serve;

import static io.mobula.serve.ErrorLog.assertOnlyLogged;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.ConnectOptions;
import io.mobula.api.Emitter;
import io.mobula.api.Mobula;
import io.mobula.serve.http.Chunks;
import io.mobula.serve.routing.StreamRelay;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Answers that stream, on an embedded node. Plain sockets show the exact bytes. */
@Timeout(120)
@ExtendWith(ErrorLog.class)
class StreamTest extends ServeFixture {
    record Ask(int count, int size) {}

    static final class Talker {
        final AtomicInteger emitted = new AtomicInteger();
        final AtomicInteger ended = new AtomicInteger();
        final Semaphore turns = new Semaphore(0);

        /** Emits the numbers from 0. Each after the first needs a turn. Throws at the end if the size is negative. */
        void count(Ask ask, Emitter<Integer> out) throws InterruptedException {
            try {
                for (int i = 0; i < ask.count(); i++) {
                    if (i > 0) turns.acquire();
                    out.emit(i);
                }
                if (ask.size() < 0) throw new IllegalStateException("out of words");
            } finally {
                ended.incrementAndGet();
            }
        }

        void flood(Ask ask, Emitter<String> out) {
            for (int i = 0; i < ask.count(); i++) {
                out.emit("x".repeat(ask.size()));
                emitted.incrementAndGet();
            }
        }
    }

    @Override
    Mobula connect() {
        return Mobula.connect(ConnectOptions.embedded());
    }

    private Deployment<Talker> talker() {
        return serve.deployment("talker", Talker.class)
                .maxOngoing(16)
                .postStream("/count", Ask.class, Talker::count)
                .postStream("/flood", Ask.class, Talker::flood);
    }

    private static String request(String path, int count, int size, String version) {
        String body = "{\"count\":" + count + ",\"size\":" + size + "}";
        return "POST " + path + " HTTP/" + version + "\r\nAccept: text/event-stream\r\nContent-Length: " + body.length()
                + "\r\n\r\n" + body;
    }

    private Socket open(String requests) throws IOException {
        var socket = new Socket(InetAddress.getLoopbackAddress(), serve.uri().getPort());
        socket.setSoTimeout(60_000);
        socket.getOutputStream().write(requests.getBytes(UTF_8));
        return socket;
    }

    @CanIgnoreReturnValue
    private static String readUntil(Socket socket, String end) throws IOException {
        var text = new StringBuilder();
        while (!text.toString().endsWith(end)) {
            int next = socket.getInputStream().read();
            assertTrue(next >= 0, text::toString);
            text.append((char) next);
        }
        return text.toString();
    }

    private static String rest(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }

    @Test
    void elementsArriveWhileTheRouteRunsAndPipelinedAnswersKeepTheirOrder() throws Exception {
        Handle<Talker> talker = talker().deploy(Talker::new);
        try (Socket socket = open(request("/count", 2, 0, "1.1") + request("/flood", 1, 3, "1.0"))) {
            assertTrue(readUntil(socket, "data: 0\n\n").contains("content-type: text/event-stream"));
            until(() -> talker.call(t -> t.emitted.get()).get() == 1);
            talker.call(t -> {
                        t.turns.release();
                        return true;
                    })
                    .get();
            assertEquals("\r\n9\r\ndata: 1\n\n\r\n0\r\n\r\n", readUntil(socket, "\r\n0\r\n\r\n"));
            assertTrue(rest(socket).endsWith("\r\n\r\ndata: \"xxx\"\n\n"), "HTTP/1.0 has no chunks");
        }
        assertEquals("200 \"x\"\n\"x\"\n", answer("/flood", "{\"count\":2,\"size\":1}"));
        assertEquals("200 ", answer("/flood", "{\"count\":0,\"size\":1}"));
    }

    @Test
    void aFailureIsAStatusBeforeTheFirstElementAndTheLastElementAfterIt() throws Exception {
        talker().deploy(Talker::new);
        assertEquals(400, send(post("/count", "{\"count\":\"many\"}")).statusCode());
        assertEquals(500, send(post("/count", "{\"count\":0,\"size\":-1}")).statusCode());
        try (Socket socket = open(request("/count", 1, -1, "1.1"))) {
            String all = rest(socket);
            assertTrue(all.contains("event: error\ndata: {\"error\":\"The request failed"), all);
            assertOnlyLogged("out of words", all);
            assertFalse(all.endsWith("\r\n0\r\n\r\n"), "the answer must look incomplete");
        }
    }

    @Test
    void aClientThatLeavesEndsTheRouteWithoutAnError() throws Exception {
        Handle<Talker> talker = talker().maxOngoing(1).deploy(Talker::new);
        try (Socket socket = open(request("/count", 2, 0, "1.1"))) {
            readUntil(socket, "data: 0\n\n");
        }
        assertEquals(1, talker.call(t -> t.ended.get()).get(), "this call has waited for the replica's only slot");
        until(() -> talker.status().traffic().requests() == 2);
        assertEquals(0, talker.status().traffic().errors());
    }

    @Test
    void aStreamThatHasBegunIsNotRepeatedWhenItsReplicaDies() throws Exception {
        talker().deploy(Talker::new);
        try (Socket socket = open(request("/count", 2, 0, "1.1"))) {
            readUntil(socket, "data: 0\n\n");
            killFirstReplica();
            String rest = rest(socket);
            assertTrue(rest.contains("event: error") && !rest.contains("data: 0"), rest);
        }
    }

    /** The buffers of the stream, the listener and the sockets together hold far less than half of the 80 MB. */
    @Test
    void theRouteStaysCloseToASlowClient() throws Exception {
        Handle<Talker> talker = talker().deploy(Talker::new);
        try (var socket = new Socket()) {
            socket.setReceiveBufferSize(1 << 16);
            socket.connect(new InetSocketAddress(
                    InetAddress.getLoopbackAddress(), serve.uri().getPort()));
            socket.getOutputStream()
                    .write(request("/flood", 1_000, 80_000, "1.1").getBytes(UTF_8));
            for (int i = 0; i < 600; i++) {
                socket.getInputStream().skipNBytes(1_000);
                assertTrue(talker.call(t -> t.emitted.get()).get() < 400);
            }
        }
    }

    private boolean isAwaited(String replica, Optional<Duration> streamLimit) {
        return mobula.withNamespace(Serve.NAMESPACE)
                .find(Replica.class, Starter.actor(replica))
                .orElseThrow()
                .withGroup(Starter.CONTROL)
                .call(r -> r.isAwaited(streamLimit))
                .get();
    }

    @Test
    void aReplicaIsAwaitedUntilItsClientLeavesEvenIfTheRouteRunsOn() throws Exception {
        talker().postStream("/stuck", Ask.class, (Talker _, Ask _, Emitter<Integer> out) -> {
                    out.emit(0);
                    Adder.GATE.acquireUninterruptibly();
                })
                .deploy(Talker::new);
        String replica = replicas().getFirst().id();
        try (Socket socket = open(request("/stuck", 1, 0, "1.1"))) {
            readUntil(socket, "data: 0\n\n");
            assertTrue(isAwaited(replica, Optional.empty()));
            assertFalse(isAwaited(replica, Optional.of(Duration.ZERO)));
        }
        until(() -> !isAwaited(replica, Optional.empty()));
    }

    @Test
    void theDrainTimeoutEndsAnEndlessStreamInAnUpdate() throws Exception {
        talker().drainTimeout(Duration.ofMillis(100)).deploy(Talker::new);
        try (Socket socket = open(request("/count", 2, 0, "1.1"))) {
            readUntil(socket, "data: 0\n\n");
            talker().deploy(Talker::new);
            assertTrue(rest(socket).contains("The answer broke off"));
        }
    }

    @Test
    @Tag("slow")
    @Tag("drill")
    void aQuietStreamHasAHeartbeatAndOutlastsAnUpdate() throws Exception {
        talker().timeout(Duration.ofMinutes(3))
                .postStream("/gated", Ask.class, (Talker _, Ask _, Emitter<Integer> out) -> {
                    out.emit(0);
                    Adder.GATE.acquire();
                    out.emit(1);
                })
                .deploy(Talker::new);
        try (Socket socket = open(request("/gated", 1, 0, "1.1"))) {
            readUntil(socket, "data: 0\n\n");
            talker().deploy(Talker::new);
            for (int beat = 0; beat < 3; beat++) readUntil(socket, "\r\n:\n\n");
            Adder.GATE.release();
            assertTrue(readUntil(socket, "\r\n0\r\n\r\n").contains("data: 1"));
        }
    }

    @Test
    void onlyStreamsOfEventsGetAHeartbeat() throws Exception {
        for (StreamRelay.Format format : StreamRelay.Format.values()) {
            var written = new StringBuilder();
            Chunks out = new Chunks() {
                @Override
                public void write(byte[] chunk) {
                    written.append(new String(chunk, UTF_8));
                }

                @Override
                public void end() {}

                @Override
                public void abort() {}
            };
            var relay =
                    new StreamRelay(Samples.posted(""), format, Duration.ofMillis(30), Duration.ofMillis(10), _ -> out);
            relay.start(mobula.start(Talker::new).<Object>stream((talker, elements) -> {
                        elements.emit(new byte[] {'0'});
                        talker.turns.acquire();
                    }))
                    .get();
            String start = format == StreamRelay.Format.EVENTS ? "data: 0\n\n:\n\n:\n\nevent: error" : "0\n{\"error\"";
            assertTrue(written.toString().startsWith(start), written::toString);
        }
    }
}
