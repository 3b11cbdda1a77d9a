package io.mobula.session;

import io.mobula.api.spi.Body;
import io.mobula.api.spi.BodyCode;
import io.mobula.api.spi.StaticState;
import io.mobula.system.LazyLogger;
import java.time.Duration;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Warns of bodies that behave differently on a cluster: they use statics in a way that sending cannot repair, or share a random generator. Once for each place in the code.
 *
 * <p>Thread safety: any thread. Class files are read on threads of the common pool.
 */
public final class BodyWarnings {
    private static final Logger LOG = LazyLogger.of(BodyWarnings.class);
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(1);

    /** The deepest nesting of captured functions that is checked. */
    private static final int MOST_DEPTH = 8;

    /** A captured variable: the code that holds it, and a hash of the indexes that lead to it from the submitted body. */
    private record Capture(BodyCode holder, int path) {}

    /** The identity of the random generator that each captured variable held last. */
    private final ConcurrentHashMap<Capture, Integer> generators = new ConcurrentHashMap<>();

    /** Bodies that were checked. */
    private final Set<BodyCode> seen = ConcurrentHashMap.newKeySet();

    /** Bodies that share a random generator and were reported. */
    private final Set<BodyCode> sharing = ConcurrentHashMap.newKeySet();

    /** Checks under way or done. They do not refer to bodies: those would keep the values of captured refs alive. */
    private final Queue<CompletableFuture<Void>> checks = new ConcurrentLinkedQueue<>();

    /** Checks the body's code if it is new, and its captures. */
    public void check(Body body) {
        if (seen.add(body.code())) begin(body);
        checkCaptures(body);
    }

    /** Checks only the captures: a library submits the same body around another function of the user's each time. */
    void checkCaptures(Body body) {
        checkHeld(body, body.held(), 0, 0);
    }

    private void checkHeld(Body holder, @Nullable Object[] held, int holderPath, int depth) {
        for (int i = 0; i < held.length; i++) {
            int path = 31 * holderPath + i + 1;
            if (held[i] instanceof Random generator) checkSharing(holder, path, generator);
            CapturedFunction inner = depth < MOST_DEPTH ? CapturedFunction.of(held[i]) : null;
            if (inner == null) continue;
            BodyCode code = inner.body().code();
            if (!seen.contains(code) && seen.add(code)) begin(inner.body());
            checkHeld(inner.body(), inner.held(), path, depth + 1);
        }
    }

    private void checkSharing(Body body, int path, Random generator) {
        int captured = System.identityHashCode(generator);
        Integer before = generators.put(new Capture(body.code(), path), captured);
        if (before == null || before != captured || !sharing.add(body.code())) return;
        LOG.warn(
                "{}: several tasks capture the same Random. Each gets a copy, and all copies draw the same numbers."
                        + " Make one in the body, with a seed of its own for each task",
                body.facts().title());
    }

    /**
     * Starts the background check of a body for static fields, but only in the driver. On a node, only
     * values assigned by other tasks could differ, and users do not read the node's log for that.
     */
    private void begin(Body body) {
        if (RunningTask.current() == null) checks.add(StaticState.warnSoon(body, LOG::warn));
    }

    /** Waits a moment for checks under way: a short program would end before their warnings. */
    void await() {
        await(LONGEST_WAIT);
    }

    void await(Duration limit) {
        long end = System.nanoTime() + limit.toNanos();
        for (CompletableFuture<Void> check; (check = checks.poll()) != null; ) {
            try {
                check.get(Math.max(0, end - System.nanoTime()), TimeUnit.NANOSECONDS);
            } catch (InterruptedException hurry) {
                Thread.currentThread().interrupt();
                return;
            } catch (ExecutionException | TimeoutException without) {
                LOG.debug("A body was not checked for statics", without);
            }
        }
    }
}
