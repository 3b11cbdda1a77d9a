package io.mobula.control;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A node's requests that the leader has not answered yet, oldest first. The agent repeats them until they are answered; the leader recognizes repetitions by their ids.
 *
 * <p>There can be thousands of requests to the directory at once. Only {@link #WINDOW} of them are sent at a time and the others wait here, because a heartbeat behind thousands of messages would
 * arrive too late, and the leader would declare the node dead.
 */
final class PendingRequests {
    /** Most pending requests. Further ones fail at once. */
    static final int LIMIT = 10_000;

    /** Most requests to the directory that are sent and not answered. */
    static final int WINDOW = 128;

    /** The wait before a repetition doubles after every second one, this many times. */
    private static final int MOST_DOUBLINGS = 3;

    private final String leaderAddresses;
    private final Map<UUID, Pending> pending = new LinkedHashMap<>();

    /** The last attempt of each request that was sent. */
    private final Map<UUID, Attempt> sent = new HashMap<>();

    /** Requests to be sent at once. */
    private final ArrayDeque<Pending> prompt = new ArrayDeque<>();

    /** Requests to the directory that wait for room in the window. */
    private final ArrayDeque<Pending> held = new ArrayDeque<>();

    /** Requests to the directory that were sent and not answered. */
    private int directed;

    /** @param leaderAddresses the control nodes, for error messages */
    PendingRequests(String leaderAddresses) {
        this.leaderAddresses = leaderAddresses;
    }

    record Pending(
            UUID request,
            ToLeader.Ask ask,
            CompletableFuture<ToAgent.Answer> answer,
            long sinceNanos,
            long limitNanos) {}

    /** @param repeats number of earlier attempts with the same leader */
    private record Attempt(long atNanos, int repeats) {}

    /** Adds a request. If there are too many, fails it and returns false. */
    boolean add(Pending one) {
        if (pending.size() >= LIMIT) {
            String message = "Refused a request to the control node at " + leaderAddresses + ": " + LIMIT
                    + " requests are already waiting. Start the control node.";
            one.answer().completeExceptionally(new ConnectionException(ErrorCode.CONNECTION_REFUSED, message, null));
            return false;
        }
        pending.put(one.request(), one);
        (isDirected(one) ? held : prompt).add(one);
        return true;
    }

    /** Removes an answered request; empty if it had expired or was answered before. */
    Optional<Pending> answered(UUID request) {
        Pending one = pending.remove(request);
        if (one != null) forget(one);
        return Optional.ofNullable(one);
    }

    private void forget(Pending one) {
        if (sent.remove(one.request()) != null && isDirected(one)) directed--;
    }

    /** Returns the requests that were not sent yet, as far as the window allows, and records them as sent. */
    List<Pending> fresh(long nowNanos) {
        var fresh = new ArrayList<Pending>();
        fresh.addAll(prompt);
        prompt.clear();
        while (directed < WINDOW && !held.isEmpty()) {
            Pending one = held.remove();
            if (!pending.containsKey(one.request())) continue; // expired
            directed++;
            fresh.add(one);
        }
        for (Pending one : fresh) sent.put(one.request(), new Attempt(nowNanos, 0));
        return fresh;
    }

    /**
     * Returns the requests to repeat now, and records them as sent again. The wait grows from {@code firstWaitNanos}, because a repetition can cost the leader a log entry, and the leader may be silent
     * because it is overloaded.
     */
    List<Pending> unanswered(long firstWaitNanos, long nowNanos) {
        var again = new ArrayList<Pending>();
        for (Pending one : pending.values()) {
            Attempt last = sent.get(one.request());
            if (last == null
                    || nowNanos - last.atNanos() < firstWaitNanos << Math.min(last.repeats() / 2, MOST_DOUBLINGS))
                continue;
            sent.put(one.request(), new Attempt(nowNanos, last.repeats() + 1));
            again.add(one);
        }
        return again;
    }

    /** Returns all requests that were sent, to repeat them to a new leader, and records them as sent again. */
    List<Pending> all(long nowNanos) {
        sent.replaceAll((_, _) -> new Attempt(nowNanos, 0));
        return pending.values().stream()
                .filter(one -> sent.containsKey(one.request()))
                .toList();
    }

    /** True while a request to start an executor is pending: the log may already list an executor that this node does not know yet. */
    boolean startsExecutors() {
        return pending.values().stream().anyMatch(one -> one.ask() instanceof ToLeader.Ask.StartExecutor);
    }

    private static boolean isDirected(Pending one) {
        return one.ask() instanceof ToLeader.Ask.AskDirectory;
    }

    void expire(long nowNanos) {
        for (Iterator<Pending> each = pending.values().iterator(); each.hasNext(); ) {
            Pending one = each.next();
            if (nowNanos - one.sinceNanos() < one.limitNanos()) continue;
            each.remove();
            forget(one);
            one.answer().completeExceptionally(timedOut(one));
        }
    }

    private ConnectionException timedOut(Pending one) {
        String message = "The control node at " + leaderAddresses + " did not answer "
                + one.ask().getClass().getSimpleName() + " for " + TimeUnit.NANOSECONDS.toMillis(one.limitNanos())
                + " ms. Start the control node, or check its address. Running tasks continue meanwhile.";
        return new ConnectionException(ErrorCode.CONNECTION_TIMED_OUT, message, null);
    }

    void completeAll(ToAgent.Answer answer) {
        pending.values().forEach(one -> one.answer().complete(answer));
        clear();
    }

    void failAll(MobulaException cause) {
        pending.values().forEach(one -> one.answer().completeExceptionally(cause));
        clear();
    }

    private void clear() {
        pending.clear();
        sent.clear();
        prompt.clear();
        held.clear();
        directed = 0;
    }
}
