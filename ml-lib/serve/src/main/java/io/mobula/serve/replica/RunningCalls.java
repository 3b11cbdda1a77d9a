package io.mobula.serve.replica;

import io.mobula.serve.core.Vitals;
import io.mobula.serve.util.RunningActor;
import java.util.ArrayList;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** The calls that a replica runs, to tell whether any client still waits for it, and whether a call hangs. Thread safety: all methods from any thread. */
public final class RunningCalls {
    public enum Kind {
        ANSWER,
        STREAM,
        /** A WebSocket. It may be silent for any time, so it is no sign of work. */
        SOCKET
    }

    /** Counts as running until it is closed. */
    public final class Call implements AutoCloseable {
        private final Kind kind;
        private final long beganNanos;
        /** Routers cancel a call when its clients have left or its time is up. */
        private final BooleanSupplier isCancelled;
        /** When {@link RunningCalls#measure} has first seen the call cancelled. Guarded by the lock of that method. */
        private OptionalLong cancelledNanos = OptionalLong.empty();

        private Call(Kind kind, long beganNanos, BooleanSupplier isCancelled) {
            this.kind = kind;
            this.beganNanos = beganNanos;
            this.isCancelled = isCancelled;
        }

        @Override
        public void close() {
            calls.remove(this);
            if (!isCancelled.getAsBoolean()) lastAnswerNanos = System.nanoTime();
        }
    }

    private final Set<Call> calls = ConcurrentHashMap.newKeySet();
    private final AtomicInteger leftBehind = new AtomicInteger();
    private volatile int threads;
    private volatile long lastBeginNanos = System.nanoTime();
    private volatile long lastAnswerNanos = System.nanoTime();

    public RunningCalls(int threads) {
        this.threads = threads;
    }

    /** Notes that the object runs one call at a time, however many are open. */
    public void takeTurns() {
        threads = 1;
    }

    /** Adds the call that runs on this thread. */
    public Call begin(Kind kind, long nowNanos) {
        var call = new Call(kind, nowNanos, RunningActor.cancellation());
        lastBeginNanos = nowNanos;
        calls.add(call);
        return call;
    }

    /** Adds a call that its thread has given up, but that runs in a child process until this end. */
    public void leaveBehind(long beganNanos, CompletableFuture<?> end) {
        var call = new Call(Kind.ANSWER, beganNanos, () -> true);
        calls.add(call);
        leftBehind.incrementAndGet();
        var _ = end.whenComplete((_, _) -> {
            leftBehind.decrementAndGet();
            call.close();
        });
    }

    public int leftBehind() {
        return leftBehind.get();
    }

    public boolean isAwaited(Predicate<Kind> kinds) {
        return calls.stream().anyMatch(call -> kinds.test(call.kind) && !call.isCancelled.getAsBoolean());
    }

    public synchronized Vitals.Calls measure() {
        long nowNanos = System.nanoTime();
        var interrupted = new ArrayList<Vitals.Interrupted>();
        long oldestAwaitedNanos = 0;
        for (Call call : calls) {
            long ageNanos = nowNanos - call.beganNanos;
            if (call.isCancelled.getAsBoolean()) {
                call.cancelledNanos = OptionalLong.of(call.cancelledNanos.orElse(nowNanos));
                interrupted.add(new Vitals.Interrupted(ageNanos, nowNanos - call.cancelledNanos.getAsLong()));
            } else if (call.kind != Kind.SOCKET) {
                oldestAwaitedNanos = Math.max(oldestAwaitedNanos, ageNanos);
            }
        }
        return new Vitals.Calls(
                threads, interrupted, oldestAwaitedNanos, nowNanos - lastBeginNanos, nowNanos - lastAnswerNanos);
    }
}
