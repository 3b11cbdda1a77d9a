package io.mobula.serve.server;

import io.mobula.api.Emitter;
import io.mobula.api.error.TaskCancelledException;
import io.mobula.api.spi.Providers;
import io.mobula.serve.HealthCheck;
import io.mobula.serve.ScalingMetric;
import io.mobula.serve.Server;
import io.mobula.serve.http.Answer;
import io.mobula.serve.http.RouteRequest;
import io.mobula.serve.openai.TokenFigures;
import io.mobula.serve.openai.TokenMeter;
import io.mobula.serve.replica.Failures;
import io.mobula.serve.replica.RunningFactory;
import io.mobula.serve.spi.ProcessOwner;
import io.mobula.serve.util.RunningActor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The object of a replica that is a {@link Server}. If the server ends by itself, the replica is lost at once. Thread safety: any thread. */
public final class RunningServer implements Server.Running, HealthCheck, ScalingMetric, ProcessOwner {
    private static final Logger LOG = LoggerFactory.getLogger(RunningServer.class);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(20);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(500);

    /** The output of a server that is not ready says why, first after this time. */
    private static final Duration FIRST_NOTE = Duration.ofSeconds(1);

    /** How long a server that no longer listens gets to end, so that the message has its exit code. */
    private static final Duration END_LIMIT = Duration.ofMillis(200);

    /**
     * How a request has ended.
     *
     * @param last the whole answer, or the error that has broken a streamed one; to be emitted after the request has been counted
     */
    public record Ending(Optional<Answer> last, boolean hasFailed) {
        /** A cancelled stream is no failure: usually its client has left. */
        private static final Ending LEFT = new Ending(Optional.empty(), false);
    }

    private final ServerPlan plan;
    private final ServerProcess process;
    private final HealthProbe probe;
    private final ConnectionPool pool = new ConnectionPool();
    private final TokenMeter tokens = new TokenMeter(System.nanoTime());

    /** The connections of open WebSockets, by the numbers that their listeners have chosen. */
    private final Map<Long, ServerConnection> sockets = new ConcurrentHashMap<>();

    private volatile boolean closing;

    private RunningServer(ServerPlan plan, ServerProcess process) {
        this.plan = plan;
        this.process = process;
        this.probe = new HealthProbe(process.port(), plan.health());
    }

    /** Returns when the server is healthy. Must run in the replica's factory. */
    static RunningServer start(ServerPlan plan, RunningFactory replica) throws IOException, InterruptedException {
        var server = new RunningServer(plan, ServerProcess.start(plan, replica));
        try {
            server.awaitHealth();
        } catch (IOException | InterruptedException | RuntimeException | Error failure) {
            server.kill();
            throw failure;
        }
        Consumer<String> loseReplica = Providers.get().actorLoss();
        var _ = server.process.end().thenRun(() -> {
            if (!server.closing) loseReplica.accept(server.process.howEnded());
        });
        return server;
    }

    private void awaitHealth() throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        Duration noteAfter = FIRST_NOTE;
        for (Optional<HealthProbe.Problem> problem = probe.ask(HealthProbe.LIMIT);
                problem.isPresent();
                problem = probe.ask(HealthProbe.LIMIT)) {
            Duration waited = Duration.ofNanos(System.nanoTime() - startNanos);
            String state = process.program() + " " + problem.get().reason();
            if (waited.compareTo(noteAfter) > 0) {
                System.err.println("Not ready yet: " + state);
                noteAfter = waited.multipliedBy(2);
            }
            long pauseNanos = Math.clamp(waited.toNanos() / 20, FIRST_PAUSE.toNanos(), LONGEST_PAUSE.toNanos());
            if (process.endsWithin(Duration.ofNanos(pauseNanos)))
                throw failedStart("The replica was not ready when " + process.howEnded()
                        + ". A server must stay in the foreground, and listen on the port $PORT");
            if (waited.compareTo(plan.startLimit()) > 0)
                throw failedStart("After " + waited.toSeconds() + " s, the server " + state
                        + ". It must listen on the port $PORT; if it needs longer, raise deployTimeout");
        }
    }

    private IOException failedStart(String message) {
        kill();
        return new IOException(message + process.lastOutput());
    }

    @Override
    public int port() {
        return process.port();
    }

    /** Empty unless the server takes OpenAI's API. */
    public Optional<TokenFigures> tokenFigures() {
        return plan.isOpenAi() ? Optional.of(tokens.figures(System.nanoTime())) : Optional.empty();
    }

    /**
     * Sends a request to the server. A long answer is emitted as a {@link io.mobula.serve.http.StreamHead} and parts of the type {@code byte[]}.
     *
     * @param socket identifies a WebSocket for {@link #sendToSocket}
     */
    public Ending forward(Forwarding how, RouteRequest sent, long socket, Emitter<Object> out)
            throws InterruptedException {
        var request = new ForwardedRequest(how, sent.toWebRequest(), port(), tokens, out);
        try {
            ServerConnection connection = send(request);
            try {
                if (how == Forwarding.WEBSOCKET) sockets.put(socket, connection);
                return request.passAnswerOn(connection);
            } finally {
                if (how == Forwarding.WEBSOCKET) sockets.remove(socket);
                pool.giveBack(connection);
                if (closing) pool.closeAll();
            }
        } catch (TaskCancelledException clientLeft) {
            return Ending.LEFT;
        } catch (IOException broken) {
            if (request.hasBegun() && RunningActor.cancellation().getAsBoolean()) return Ending.LEFT;
            if (Thread.interrupted()) throw new InterruptedException();
            checkListening();
            String server = "The server " + process.program();
            return new Ending(
                    Optional.of(Failures.logged(502, "The server gave no complete answer", server, broken)), true);
        }
    }

    private ServerConnection send(ForwardedRequest request) throws IOException {
        Optional<ServerConnection> used = pool.take();
        if (used.isPresent()) {
            try {
                return request.sendOver(used.get());
            } catch (IOException broken) {
                // The server has probably closed the connection just before the request came.
                if (used.get().hasAnswered()
                        || !plan.mayRepeat()
                        || Thread.currentThread().isInterrupted()) throw broken;
            }
        }
        return request.sendOver(ServerConnection.open(port(), Duration.ZERO));
    }

    /** Throws {@link ServerLostException} if more than one connection is broken. */
    private void checkListening() throws InterruptedException {
        Optional<HealthProbe.Problem> problem = probe.ask(HealthProbe.LIMIT).filter(found -> !found.isListening());
        if (problem.isEmpty()) return;
        throw new ServerLostException(
                process.endsWithin(END_LIMIT)
                        ? process.howEnded()
                        : "its server " + process.program() + " "
                                + problem.get().reason());
    }

    /** Sends a client's bytes to its WebSocket, and blocks until the server takes them. Returns false if it is closed. */
    public boolean sendToSocket(long socket, byte[] bytes) {
        ServerConnection connection = sockets.get(socket);
        if (connection == null) return false;
        try {
            connection.write(ByteBuffer.wrap(bytes));
            return true;
        } catch (IOException closed) {
            return false;
        }
    }

    @Override
    public void check() throws IOException, InterruptedException {
        pool.closeOld();
        // The probe may wait behind requests, so only the controller can tell when it is late.
        Optional<HealthProbe.Problem> problem = probe.ask(Duration.ZERO);
        if (problem.isPresent() && !closing)
            throw new IOException(
                    "The server " + process.program() + " " + problem.get().reason());
    }

    @Override
    public double scalingMetric() throws IOException {
        return Gauges.read(port(), plan.gauges());
    }

    /** Lets the server end by itself, however long that takes. {@link #kill} cuts it short. */
    public CompletableFuture<?> stop() {
        closing = true;
        pool.closeAll();
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        process.stop();
                    } catch (InterruptedException atOnce) {
                        Thread.currentThread().interrupt();
                    }
                    kill();
                },
                Thread::startVirtualThread);
    }

    @Override
    public void kill() {
        closing = true;
        pool.closeAll();
        try {
            process.close();
        } catch (IOException failure) {
            LOG.warn("Could not end the server {}: {}", process.program(), failure.getMessage());
        }
    }

    @Override
    public OptionalLong pid() {
        return OptionalLong.of(process.pid());
    }
}
