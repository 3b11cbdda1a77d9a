package io.mobula.control;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import io.mobula.core.directory.DirectoryRequest;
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
 * <p>There can be thousands of requests to the directory at once. Only a window of them is sent at a time and the others wait here, because a heartbeat behind thousands of messages would
 * arrive too late, and the leader would declare the node dead. Other requests, such as the report of a death, neither wait for these nor share their limit.
 */
final class PendingRequests {
    /** Most pending requests of other kinds than those to the directory. Further ones fail at once. */
    static final int LIMIT = 10_000;

    /** The same for requests to the directory. */
    static final int DIRECTORY_LIMIT = 50_000;

    /** The window at the start of a burst of requests, and while the leader is slow. */
    static final int MIN_WINDOW = 128;

    /** The window grows to this size while the leader answers promptly, so that more requests share a log entry. */
    static final int MAX_WINDOW = 1_024;

    /** Requests above this size count as long. */
    private static final int SHORT_BYTES = 1_024;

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

    private int window = MIN_WINDOW;

    /** Pending requests to the directory. */
    private int directed;

    /** Those of them that were sent. */
    private int directedSent;

    /** Those of the sent ones that are {@linkplain #isLong long}. At most {@link #MIN_WINDOW}, in any window. */
    private int longSent;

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
        int limit = isDirected(one) ? DIRECTORY_LIMIT : LIMIT;
        if ((isDirected(one) ? directed : pending.size() - directed) >= limit) {
            String message = "Refused a request to the control node at " + leaderAddresses + ": " + limit
                    + " requests are already waiting. Start the control node.";
            one.answer().completeExceptionally(new ConnectionException(ErrorCode.CONNECTION_REFUSED, message, null));
            return false;
        }
        pending.put(one.request(), one);
        (isDirected(one) ? held : prompt).add(one);
        if (isDirected(one)) directed++;
        return true;
    }

    /** Removes an answered request; empty if it had expired or was answered before. */
    Optional<Pending> answered(UUID request) {
        Pending one = pending.remove(request);
        if (one == null) return Optional.empty();
        Attempt last = sent.get(request);
        if (isDirected(one) && last != null && last.repeats() == 0 && !held.isEmpty())
            window = Math.min(window + 1, MAX_WINDOW);
        forget(one);
        return Optional.of(one);
    }

    private void forget(Pending one) {
        boolean wasSent = sent.remove(one.request()) != null;
        if (!isDirected(one)) return;
        if (--directed == 0) window = MIN_WINDOW;
        if (wasSent) countSent(one, -1);
    }

    private void countSent(Pending one, int change) {
        directedSent += change;
        if (isLong(one)) longSent += change;
    }

    /** Whether the request or its answer may be long. */
    private static boolean isLong(Pending one) {
        return one.ask() instanceof ToLeader.Ask.AskDirectory(DirectoryRequest request)
                && (request instanceof DirectoryRequest.FetchCreation
                        || DirectoryRequestQueue.bytes(request) > SHORT_BYTES);
    }

    /** Returns the requests that were not sent yet, as far as the window allows, and records them as sent. */
    List<Pending> fresh(long nowNanos) {
        var fresh = new ArrayList<Pending>(prompt);
        prompt.clear();
        while (directedSent < window && !held.isEmpty()) {
            if (longSent >= MIN_WINDOW && isLong(held.element())) break;
            Pending one = held.remove();
            if (!pending.containsKey(one.request())) continue; // expired
            countSent(one, 1);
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
        int directedAgain = 0;
        for (Pending one : pending.values()) {
            Attempt last = sent.get(one.request());
            if (last == null
                    || nowNanos - last.atNanos() < firstWaitNanos << Math.min(last.repeats() / 2, MOST_DOUBLINGS))
                continue;
            if (isDirected(one)) {
                window = MIN_WINDOW;
                if (++directedAgain > MIN_WINDOW) continue; // a later heartbeat repeats it
            }
            sent.put(one.request(), new Attempt(nowNanos, last.repeats() + 1));
            again.add(one);
        }
        return again;
    }

    /** Returns all requests that were sent, to repeat them to a new leader, and records them as sent again. */
    List<Pending> all(long nowNanos) {
        window = MIN_WINDOW;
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
        directedSent = 0;
        longSent = 0;
    }
}
