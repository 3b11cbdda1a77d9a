package io.mobula.control;

import io.mobula.core.control.ControlEntry;
import io.mobula.core.control.ControlState;
import io.mobula.core.control.DirectoryLeader;
import io.mobula.core.directory.DirectoryEntry;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.directory.RecordSize;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The leader's queue of requests to the directory of actors and placement groups.
 *
 * <p>The leader logs one directory entry at a time. Each entry takes all requests that arrived meanwhile, so the log's round trip limits the delay but not the throughput, and every entry is decided
 * on the state that it will be applied to.
 *
 * <p>Thread safety: confined to the leader's actor.
 */
final class DirectoryRequestQueue {
    /** Most requests in one entry. */
    static final int REQUESTS_PER_ENTRY = 1_024;

    /** Most bytes of requests in one entry, unless a single request is longer. An entry must fit into the log's buffers. */
    static final int BYTES_PER_ENTRY = 1 << 20;

    /** Most waiting requests. Further ones are dropped; the agents repeat them. */
    static final int QUEUE_LIMIT = 20_000;

    /** This many actors that are created one by one show that a program starts them in a loop. */
    static final int SERIES = 16;

    /** A longer pause between two creations ends a series. */
    static final long SERIES_PAUSE_NANOS = 100_000_000;

    /** Most reports of started actors that wait for the next creation of a series. */
    private static final int MAX_WAITING_REPORTS = 8;

    private final DirectoryLeader decisions;
    private final Map<UUID, Asked> queue = new LinkedHashMap<>();
    private Map<UUID, Asked> underWay = Map.of();
    private boolean logging;

    /** The number of entries with a single creation in the present series, up to {@link #SERIES}. */
    private int series;

    private long lastCreationNanos;

    private record Asked(DirectoryRequest request, Consumer<DirectoryReply> answer) {}

    /**
     * One log entry and the callbacks of its requests.
     *
     * @param answers called with the replies of the log, in order
     */
    record Batch(ControlEntry.Directed entry, List<Consumer<DirectoryReply>> answers) {
        void answer(List<DirectoryReply> replies) {
            for (int i = 0; i < replies.size(); i++) answers.get(i).accept(replies.get(i));
        }
    }

    DirectoryRequestQueue(DirectoryLeader decisions) {
        this.decisions = decisions;
    }

    /**
     * Adds a request, unless it is already waiting or being logged.
     *
     * @param id the same for every repetition of the request
     */
    void ask(UUID id, DirectoryRequest request, Consumer<DirectoryReply> answer) {
        if (!underWay.containsKey(id) && queue.size() < QUEUE_LIMIT) queue.putIfAbsent(id, new Asked(request, answer));
    }

    /** The next entry to log; empty while one is being logged, or if there is nothing to do. The caller must call {@link #logged} when the log has answered or failed. */
    Optional<Batch> next(ControlState state, long nowNanos) {
        if (logging) return Optional.empty();
        Map<UUID, Asked> taken = awaitsNextCreation(nowNanos) ? Map.of() : take();
        countCreations(taken.values(), nowNanos);
        List<DirectoryEntry> steps = decisions.steps(
                state, taken.values().stream().map(Asked::request).toList(), nowNanos);
        if (steps.isEmpty()) return Optional.empty();
        logging = true;
        underWay = taken;
        return Optional.of(new Batch(
                new ControlEntry.Directed(steps),
                taken.values().stream().map(Asked::answer).toList()));
    }

    /**
     * Whether the queue has only reports of started actors, and a creation will probably follow at once. An entry for the
     * reports alone would delay that creation by a forced write. If none follows, the leader's tick logs them.
     */
    private boolean awaitsNextCreation(long nowNanos) {
        return series >= SERIES
                && nowNanos - lastCreationNanos < SERIES_PAUSE_NANOS
                && queue.size() <= MAX_WAITING_REPORTS
                && queue.values().stream().allMatch(one -> one.request() instanceof DirectoryRequest.ActorStarted);
    }

    private void countCreations(Collection<Asked> taken, long nowNanos) {
        int creations = 0;
        for (Asked one : taken) if (one.request() instanceof DirectoryRequest.CreateActor) creations++;
        if (creations == 0) return;
        boolean continues = creations == 1 && nowNanos - lastCreationNanos < SERIES_PAUSE_NANOS;
        series = continues ? Math.min(series + 1, SERIES) : 1;
        lastCreationNanos = nowNanos;
    }

    private Map<UUID, Asked> take() {
        var taken = new LinkedHashMap<UUID, Asked>();
        long bytes = 0;
        for (Iterator<Map.Entry<UUID, Asked>> each = queue.entrySet().iterator(); each.hasNext(); ) {
            var one = each.next();
            bytes += bytes(one.getValue().request());
            if (taken.size() >= REQUESTS_PER_ENTRY || (bytes > BYTES_PER_ENTRY && !taken.isEmpty())) break;
            taken.put(one.getKey(), one.getValue());
            each.remove();
        }
        return taken;
    }

    /** Ends the current entry, so that {@link #next} returns another. If the log failed, the agents repeat their requests. */
    void logged() {
        logging = false;
        underWay = Map.of();
    }

    /** Size of the parts of a request that can be long. */
    static long bytes(DirectoryRequest request) {
        return switch (request) {
            case DirectoryRequest.CreateActor create -> create.creation().bytes().length + RecordSize.of(create.spec());
            case DirectoryRequest.SaveSnapshot save -> save.state().inlineBytes();
            case DirectoryRequest.ActorEnded ended -> ended.failure().bytes().length;
            case DirectoryRequest.CreateGroup create ->
                64L * create.spec().bundles().size();
            case DirectoryRequest.FindActor find -> find.name().length();
            case DirectoryRequest.LookUpActor _,
                    DirectoryRequest.FetchCreation _,
                    DirectoryRequest.EndActor _,
                    DirectoryRequest.ActorStarted _,
                    DirectoryRequest.BundleReserved _,
                    DirectoryRequest.BundleMoved _,
                    DirectoryRequest.RemoveGroup _ -> 0;
        };
    }
}
