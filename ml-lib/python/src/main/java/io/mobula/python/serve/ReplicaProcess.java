package io.mobula.python.serve;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.Providers;
import io.mobula.python.protocol.Asks;
import io.mobula.python.values.Fields;
import io.mobula.python.values.Received;
import io.mobula.python.worker.PythonWorker;
import io.mobula.python.worker.WorkerLostException;
import io.mobula.serve.HealthCheck;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.openapi.RouteSchema;
import io.mobula.serve.replica.RunningCalls;
import io.mobula.serve.replica.RunningFactory;
import io.mobula.serve.spi.KeyLoader;
import io.mobula.serve.spi.ProcessOwner;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The worker of one replica. If it dies, each request and the health check throw {@code WorkerLostException}, which ends the replica as lost. */
final class ReplicaProcess
        implements PythonObject, HealthCheck, KeyLoader, ProcessOwner, RouteSchema.Source, AutoCloseable {

    private final PythonWorker worker;
    private final RunningCalls running;
    private final Map<String, RequestParts> parts;
    private final Map<?, ?> schemas;
    private final boolean hasHealthCheck;
    private volatile boolean closing;

    ReplicaProcess(ReplicaPlan plan, RunningFactory replica, Map<String, Object> settings) throws InterruptedException {
        running = replica.calls();
        worker = PythonWorker.startAlone(plan.source(), replica.variables());
        try {
            worker.keep("mobula._worker.replica:Replica", plan.target(), settings);
            parts = RequestParts.ofRoutes(worker.call(Map.class, ".parts"));
            schemas = worker.call(Map.class, ".schemas");
            hasHealthCheck = worker.call(Boolean.class, ".has_health_check");
            Consumer<String> loseReplica = Providers.get().actorLoss();
            worker.whenLost(why -> loseReplica.accept(withoutPlace(why)));
        } catch (InterruptedException | RuntimeException | Error e) {
            kill();
            throw e;
        }
    }

    @Override
    public Object load(String key) throws InterruptedException {
        Fields facts = Replies.accepted(call(Asks.NONE, ".load", key));
        return new KeyObject(
                this, key, RequestParts.ofRoutes(facts.mapOf("parts", Object.class)), facts.flag("hasHealthCheck"));
    }

    @Override
    public Map<String, RequestParts> parts() {
        return parts;
    }

    @Override
    public Optional<RouteSchema> schemaOf(RouteKey route) {
        return Optional.ofNullable(schemas.get(route.methodAndPath()))
                .map(schema -> RULES.mapper().convertValue(schema, RouteSchema.class));
    }

    @Override
    public List<Object> results(String call, String target, Object input, Consumer<Object> elements)
            throws InterruptedException {
        return results(null, call, target, input, elements);
    }

    /** @param key null for the replica's only object */
    List<Object> results(@Nullable String key, String call, String target, Object input, Consumer<Object> elements)
            throws InterruptedException {
        long beganNanos = System.nanoTime();
        return Replies.results(
                call(new Elements(elements), end -> running.leaveBehind(beganNanos, end), call, key, target, input));
    }

    private record Elements(Consumer<Object> elements) implements Asks {
        @Override
        public @Nullable Object answer(String name, List<Received> arguments) throws Exception {
            return NONE.answer(name, arguments);
        }

        @Override
        public void yielded(List<Received> element) {
            elements.accept(Replies.result(new Fields(element.getFirst())));
        }
    }

    @Override
    public double scalingMetric() throws InterruptedException {
        return call(Asks.NONE, ".scaling_metric", (Object) null).as(Double.class);
    }

    @CanIgnoreReturnValue
    Received call(Asks asks, String method, @Nullable Object... arguments) throws InterruptedException {
        return call(asks, _ -> {}, method, arguments);
    }

    private Received call(
            Asks asks, Consumer<CompletableFuture<?>> leftBehind, String method, @Nullable Object... arguments)
            throws InterruptedException {
        try {
            return worker.callBeside(asks, leftBehind, Received.class, method, arguments);
        } catch (WorkerLostException lost) {
            throw new WorkerLostException(withoutPlace(lost.why()));
        }
    }

    /** The status of the deployment shows this text. The replica's output has the place of the crash. */
    private static String withoutPlace(String why) {
        return why.replaceFirst("(?s) in File \".*", "");
    }

    @Override
    public void check() throws InterruptedException {
        try {
            // Not without need: a method that holds Python's global lock would delay the answer.
            if (!closing && (hasHealthCheck || !worker.isAlive())) call(Asks.NONE, ".check_health", (Object) null);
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
            call(Asks.NONE, ".close");
        } catch (InterruptedException e) {
            interrupted = true;
        } finally {
            worker.end();
            if (interrupted) Thread.currentThread().interrupt();
        }
    }

    @Override
    public void kill() {
        worker.kill();
    }

    @Override
    public OptionalLong pid() {
        return OptionalLong.of(worker.pid());
    }
}
