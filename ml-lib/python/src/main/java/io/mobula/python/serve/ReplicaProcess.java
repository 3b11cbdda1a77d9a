package io.mobula.python.serve;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.python.PythonException;
import io.mobula.python.worker.PythonWorker;
import io.mobula.python.worker.WorkerLostException;
import io.mobula.serve.HealthCheck;
import io.mobula.serve.Media;
import io.mobula.serve.WebResponse;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.infer.BadRequest;
import io.mobula.serve.openapi.RouteSchema;
import io.mobula.serve.replica.Json;
import io.mobula.serve.replica.RunningFactory;
import io.mobula.serve.spi.KeyLoader;
import io.mobula.serve.spi.ProcessOwner;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.util.RawValue;

/** The worker of one replica. If it dies, each request and the health check throw {@code WorkerLostException}, which ends the replica as lost. */
final class ReplicaProcess
        implements PythonObject, HealthCheck, KeyLoader, ProcessOwner, RouteSchema.Source, AutoCloseable {
    /** How long a worker gets to end by itself after it has closed a connection, or its object. */
    private static final Duration END_LIMIT = Duration.ofSeconds(5);

    private final PythonWorker worker;
    private final Path socket;
    private final Map<?, ?> bodies;
    private final Map<?, ?> schemas;
    private final boolean hasHealthCheck;
    private final Deque<RequestConnection> idle = new ConcurrentLinkedDeque<>();

    /** Runs the worker's one long call. It inherits the replica's output, to which it passes the printed lines. */
    private final Thread serving;

    private volatile @Nullable RuntimeException failure;
    private volatile boolean closing;

    ReplicaProcess(ReplicaPlan plan, RunningFactory replica, Map<String, Object> settings) throws InterruptedException {
        worker = PythonWorker.startAlone(plan.source(), replica.variables());
        socket = worker.socketPath();
        try {
            worker.keep("mobula._worker.replica:Replica", plan.target(), settings, socket.toString());
            bodies = worker.call(Map.class, ".bodies");
            schemas = worker.call(Map.class, ".schemas");
            hasHealthCheck = worker.call(Boolean.class, ".has_health_check");
        } catch (InterruptedException | RuntimeException | Error e) {
            kill();
            throw e;
        }
        serving = Thread.ofPlatform()
                .daemon()
                .name("mobula-python-" + replica.id())
                .start(this::serve);
    }

    private void serve() {
        try {
            var _ = worker.call(Void.class, ".serve");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the worker is dead, which requests find out
        } catch (RuntimeException e) {
            failure = e;
            worker.kill();
        }
    }

    @Override
    public Object load(String key) throws InterruptedException {
        return KeyObject.load(this, key);
    }

    @Override
    public Map<?, ?> bodies() {
        return bodies;
    }

    @Override
    public Optional<RouteSchema> schemaOf(RouteKey route) {
        return Optional.ofNullable(schemas.get(route.methodAndPath()))
                .map(schema -> RULES.mapper().convertValue(schema, RouteSchema.class));
    }

    /** The first piece of a request. */
    static byte[] head(String style, String method, Object inputs) {
        return Json.write(List.of(style, method, inputs));
    }

    @Override
    public List<Object> results(List<byte[]> request, Consumer<Object> elements) throws InterruptedException {
        RequestConnection connection = idle.poll();
        try {
            if (connection == null) connection = new RequestConnection(socket);
            List<byte[]> answer = connection.exchange(request);
            for (; text(answer, 0).equals("MORE"); answer = connection.exchange(List.of()))
                elements.accept(values(answer).getFirst());
            idle.push(connection);
            connection = null;
            return switch (text(answer, 0)) {
                case "DONE" -> values(answer);
                case "REFUSED" -> throw new BadRequest(text(answer, 1));
                default ->
                    throw new PythonException(
                            PythonException.Code.PYTHON_FAILED,
                            List.of(text(answer, 1).split(" ", -1)),
                            text(answer, 2),
                            text(answer, 3),
                            null);
            };
        } catch (IOException broken) {
            if (Thread.interrupted()) throw new InterruptedException();
            throw lost(broken);
        } finally {
            if (connection != null) connection.close();
        }
    }

    private static String text(List<byte[]> answer, int piece) {
        return new String(answer.get(piece), UTF_8);
    }

    private static List<Object> values(List<byte[]> answer) {
        var values = new ArrayList<Object>();
        for (int i = 1; i < answer.size(); i += 2) {
            String type = text(answer, i);
            if (type.startsWith("{"))
                values.add(RULES.mapper().readValue(type, ResponseHead.class).with(answer.get(i + 1)));
            else
                values.add(
                        type.equals("JSON") ? new RawValue(text(answer, i + 1)) : new Media(type, answer.get(i + 1)));
        }
        return values;
    }

    /**
     * A {@code mobula.WebResponse} without its body.
     *
     * @param headers each has a name and a value
     */
    record ResponseHead(int status, List<List<String>> headers, boolean hasBody) {
        WebResponse with(byte[] body) {
            WebResponse response = WebResponse.of(status);
            for (List<String> header : headers) response = response.header(header.getFirst(), header.getLast());
            return hasBody ? response.bytes(body) : response;
        }
    }

    /** Waits for the cause of the worker's end. A worker that lives on cannot be reached, so it is killed. */
    private RuntimeException lost(IOException broken) throws InterruptedException {
        if (!serving.join(END_LIMIT)) worker.kill();
        try {
            if (failure instanceof WorkerLostException lost) throw lost;
            worker.checkAlive();
            return new IllegalStateException("The Python worker takes no more requests", broken);
        } catch (WorkerLostException lost) {
            // A client may get this text. The replica's output has the place of the crash.
            return new WorkerLostException(lost.why().replaceFirst("(?s) in File \".*", ""));
        }
    }

    @Override
    public void check() throws InterruptedException {
        try {
            if (!worker.isAlive()) throw lost(new EOFException());
            // Not without need: a method that holds Python's global lock would delay the answer.
            if (hasHealthCheck && !closing) {
                var _ = results(List.of(head("CHECK", "check_health", List.of())), _ -> {});
            }
        } catch (RuntimeException e) {
            if (!closing) throw e;
        }
    }

    /** Runs on the thread of the replica's last request, which is interrupted if that was cancelled. */
    @Override
    public void close() {
        closing = true;
        boolean interrupted = Thread.interrupted();
        try {
            try {
                var _ = results(List.of(head("CLOSE", "close", List.of())), _ -> {});
            } finally {
                if (serving.join(END_LIMIT)) worker.close();
            }
        } catch (InterruptedException e) {
            interrupted = true;
        } finally {
            kill();
            if (interrupted) Thread.currentThread().interrupt();
        }
    }

    @Override
    public void kill() {
        worker.kill();
        for (RequestConnection each = idle.poll(); each != null; each = idle.poll()) each.close();
        var _ = socket.toFile().delete(); // otherwise it goes with its folder
    }
}
