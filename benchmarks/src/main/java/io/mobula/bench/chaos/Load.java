package io.mobula.bench.chaos;

import io.mobula.api.ObjectRef;
import io.mobula.api.error.MobulaException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** A workload that keeps a fixed number of operations in flight, and compares each result with the expected one. */
abstract class Load {
    private record Submitted(long index, ObjectRef<Long> ref) {}

    private volatile Optional<Submitted> awaited = Optional.empty();

    private final String name;
    private final int atOnce;
    private final AtomicLong done = new AtomicLong();
    final Violations violations = new Violations();

    Load(String name, int atOnce) {
        this.name = name;
        this.atOnce = atOnce;
    }

    abstract ObjectRef<Long> submit(long index);

    abstract Long expected(long index);

    /** Called when the operation with this index has returned a result. */
    void acknowledged(long index) {}

    /** Submits work while {@code keepRunning} is true, then waits until all of it has ended. */
    void run(BooleanSupplier keepRunning) {
        var open = new ArrayDeque<Submitted>();
        for (long next = 0; keepRunning.getAsBoolean(); ) {
            while (open.size() < atOnce) open.add(new Submitted(next, submit(next++)));
            awaitAndCheck(open.remove());
        }
        while (!open.isEmpty()) awaitAndCheck(open.remove());
    }

    private void awaitAndCheck(Submitted submitted) {
        awaited = Optional.of(submitted);
        try {
            Long result = submitted.ref().get();
            if (!Objects.equals(result, expected(submitted.index())))
                violations.add(name + " " + submitted.index() + " returned " + result + " instead of "
                        + expected(submitted.index()));
            acknowledged(submitted.index());
        } catch (MobulaException failure) {
            violations.add(name + " " + submitted.index() + " failed: " + failure.getMessage());
        }
        done.incrementAndGet();
    }

    /** Describes the operation that the load is waiting for. */
    String describeWait() {
        return awaited.map(submitted ->
                        name + " " + submitted.index() + ": " + submitted.ref().explain())
                .orElse(name + " has not begun");
    }

    String name() {
        return name;
    }

    /** Number of operations that have ended. */
    long done() {
        return done.get();
    }

    /** Messages of the first failed checks. */
    List<String> violations() {
        return violations.list();
    }

    /** Releases the load's actors and objects in the cluster. */
    void end() {}
}
