package io.mobula.attach.client;

import io.mobula.call.Address;
import io.mobula.core.control.ClusterView;
import io.mobula.probe.PortProbe;
import io.mobula.system.LazyLogger;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;

/**
 * A driver's search for a new home node. It tries all known nodes, again and again.
 *
 * <p>The search ends after the grace. It goes on for up to {@link #MOST_GRACES} while nodes accept connections but answer too late, because a slow cluster gives its drivers more time too.
 *
 * @param grace the time limit for the search in a cluster that is not slow
 */
record HomeSearch(List<Address> given, String hostId, Duration grace) {
    private static final Duration FIRST_PAUSE = Duration.ofMillis(50);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(1);

    /** The time limit for one node. A living node answers sooner, and a dead one must leave time for the others. */
    private static final Duration TRY_TIMEOUT = Duration.ofSeconds(1);

    /** The time limit for one node after the first grace. */
    private static final Duration SLOW_TRY_TIMEOUT = Duration.ofSeconds(5);

    private static final int MOST_GRACES = 8;

    /** The number of nodes whose ports are probed at the end of a grace, and the time for each. */
    private static final int PROBED_NODES = 3;

    private static final Duration PROBE_TIMEOUT = Duration.ofMillis(500);

    private static final Logger LOG = LazyLogger.of(HomeSearch.class);

    HomeSearch {
        given = List.copyOf(given);
    }

    sealed interface Try {
        record Taken(Link link) implements Try {}

        /** Refused by a node that knows the driver's state; other nodes would answer the same. */
        record Refused(String text) implements Try {}

        record NoAnswer(String failure) implements Try {}

        record TimedOut(String failure) implements Try {}
    }

    sealed interface Outcome {
        record Found(Link link) implements Outcome {}

        record Refused(String text) implements Outcome {}

        record NotFound(String lastFailure) implements Outcome {}

        record GivenUp() implements Outcome {}
    }

    Outcome search(
            ClusterView view, Address failed, BooleanSupplier pointless, BiFunction<Address, Duration, Try> ask) {
        List<Address> candidates = NodeAddresses.candidates(view, hostId, given, failed, ThreadLocalRandom.current());
        long deadline = System.nanoTime() + grace.toNanos();
        int graces = 1;
        boolean slow = false;
        for (Duration pause = FIRST_PAUSE; ; pause = longer(pause)) {
            for (Address candidate : candidates) {
                if (pointless.getAsBoolean()) return new Outcome.GivenUp();
                String failure;
                switch (ask.apply(candidate, graces == 1 ? TRY_TIMEOUT : SLOW_TRY_TIMEOUT)) {
                    case Try.Taken taken -> {
                        return new Outcome.Found(taken.link());
                    }
                    case Try.Refused refused -> {
                        return new Outcome.Refused(refused.text());
                    }
                    case Try.NoAnswer none -> failure = none.failure();
                    case Try.TimedOut late -> {
                        failure = late.failure();
                        slow = true;
                    }
                }
                if (System.nanoTime() - deadline < 0) continue;
                if (!slow || graces == MOST_GRACES || !anyListens(view)) return new Outcome.NotFound(failure);
                if (graces++ == 1)
                    LOG.warn("The cluster's nodes accept connections, but answer too late: {} Still trying.", failure);
                slow = false;
                deadline = System.nanoTime() + grace.toNanos();
            }
            LockSupport.parkNanos(this, Math.min(pause.toNanos(), Math.max(0, deadline - System.nanoTime())));
        }
    }

    private boolean anyListens(ClusterView view) {
        return NodeAddresses.overTcp(view, given).stream()
                .limit(PROBED_NODES)
                .anyMatch(node -> PortProbe.ask(node.host(), node.port(), PROBE_TIMEOUT) == PortProbe.Answer.ACCEPTED);
    }

    private static Duration longer(Duration pause) {
        Duration doubled = pause.plus(pause);
        return doubled.compareTo(MAX_PAUSE) < 0 ? doubled : MAX_PAUSE;
    }
}
