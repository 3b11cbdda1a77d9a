package io.mobula.serve.replica;

import io.mobula.api.spi.PrintableError;
import io.mobula.serve.HealthCheck;
import io.mobula.serve.ScalingMetric;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.infer.BadRequest;
import io.mobula.serve.openapi.RouteSchema;
import io.mobula.serve.spi.KeyLoader;
import io.mobula.serve.spi.ProcessOwner;
import io.mobula.serve.util.Sneaky;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stands for the user's object in a replica that has an object for each key. Its health check, its metric and its end are those of all loaded objects.
 *
 * <p>Thread safety: all methods from any thread.
 */
public final class KeyedObjects implements HealthCheck, ScalingMetric, ProcessOwner, RouteSchema.Source, AutoCloseable {
    private static final int MAX_CAUSES = 100;
    private static final ScopedValue<Use> CURRENT = ScopedValue.newInstance();

    /** One call's use of a key. It loads nothing until a route needs the object, so a malformed request drops no other object. */
    private final class Use implements AutoCloseable {
        private final String key;
        private KeySlots.@Nullable Slot slot;

        Use(String key) {
            this.key = key;
        }

        /** The parts of a failed batch ask again, and get the same failure without another load. */
        Object object() throws InterruptedException {
            if (slot == null) slot = slots.acquire(key);
            try {
                return slots.await(slot);
            } catch (KeySlots.NotLoaded failed) {
                throw failure(key, Objects.requireNonNull(failed.getCause()));
            }
        }

        @Override
        public void close() {
            if (slot != null) slots.release(slot);
        }
    }

    private final KeySlots slots;

    /** The owner of the process in which the objects live; empty if they live in this JVM. */
    private final Optional<Object> host;

    public KeyedObjects(int max, KeyLoader loader, Optional<Object> host) {
        this.host = host;
        // Not virtual threads: a load may compute or run native code for minutes.
        this.slots = new KeySlots(
                max,
                loader,
                load -> Thread.ofPlatform().daemon().name("mobula-serve-load").start(load));
    }

    /** The object on which the call of this thread runs: that of its key, or else {@code user} itself. */
    public static Object resolve(Object user) throws InterruptedException {
        if (!(user instanceof KeyedObjects)) return user;
        return CURRENT.orElseThrow(
                        () -> new BadRequest("The request has no key, but the deployment has an object for each key"))
                .object();
    }

    /** Runs a call, during which the object of this key is not dropped. */
    public <R extends @Nullable Object> R withKey(String key, Callable<R> call) throws Exception {
        try (var use = new Use(key)) {
            return ScopedValue.where(CURRENT, use).call(call::call);
        }
    }

    private static RuntimeException failure(String key, Throwable thrown) {
        if (thrown instanceof BadRequest refused) return new BadRequest(String.valueOf(refused.getMessage()));
        String what = "The object of key \"" + key + "\" ";
        // As a cause, this error would make the node replace the whole process.
        Optional<Throwable> noMemory = Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .filter(OutOfMemoryError.class::isInstance)
                .findFirst();
        if (noMemory.isPresent())
            return new IllegalStateException(what + "does not fit into the memory of its replica ("
                    + noMemory.get().getMessage() + "). Raise executor.heap, or lower objectPerKey");
        String cause = PrintableError.of(thrown).toString().lines().findFirst().orElse("");
        return new IllegalStateException(what + "could not be created: " + cause, thrown);
    }

    @Override
    public Optional<RouteSchema> schemaOf(RouteKey route) {
        return host.orElse(null) instanceof RouteSchema.Source process ? process.schemaOf(route) : Optional.empty();
    }

    /** Whether a loaded object has a health check. */
    boolean hasChecks() throws Exception {
        var found = new AtomicBoolean();
        slots.forEach(object -> found.compareAndSet(false, object instanceof HealthCheck));
        return found.get();
    }

    @Override
    public void check() throws Exception {
        if (host.orElse(null) instanceof HealthCheck process) process.check();
        slots.forEach(object -> {
            if (object instanceof HealthCheck each) each.check();
        });
    }

    @Override
    public double scalingMetric() throws Exception {
        var sum = new DoubleAdder();
        slots.forEach(object -> sum.add(Metrics.read(object)));
        return sum.sum();
    }

    @Override
    public void close() {
        slots.closeAll();
        try {
            if (host.orElse(null) instanceof AutoCloseable process) process.close();
        } catch (Exception e) {
            throw Sneaky.rethrown(e);
        }
    }

    @Override
    public void kill() {
        if (host.orElse(null) instanceof ProcessOwner process) process.kill();
    }

    @Override
    public OptionalLong pid() {
        return host.orElse(null) instanceof ProcessOwner process ? process.pid() : OptionalLong.empty();
    }
}
