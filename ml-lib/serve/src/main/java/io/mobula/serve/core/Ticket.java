package io.mobula.serve.core;

import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The state of one request in a {@link Dispatcher}. Guarded by the same lock. */
public final class Ticket<T> {
    /** Where the request is. It may change between WAITING, SUSPECT and CALLED several times; the other states come once. */
    enum Place {
        NEW,
        WAITING,
        /** It waits for its trial in a {@link CrashInquiry}. */
        SUSPECT,
        CALLED,
        GONE
    }

    private final T request;
    final BatchGroup group;

    /** The version of the model that must answer; empty if any may. */
    final Optional<String> version;

    final Optional<RoutingKey> key;

    Place place = Place.NEW;
    /** The number of lost calls that may have run the request. */
    int mayHaveRun;
    /** The number of calls that contained the request. */
    int calls;
    /** The number of those calls that a full replica has returned. */
    int returns;
    /** The time at which the request last began to wait. */
    long sinceNanos;

    /** The queue in which the request waits; has no meaning unless its place is WAITING. */
    @Nullable
    RequestQueue<T> queue;
    /** The open call that contains the request; null unless its place is CALLED. */
    @Nullable
    ReplicaCall<T> call;

    public Ticket(T request, BatchGroup group) {
        this(request, group, Optional.empty(), Optional.empty());
    }

    public Ticket(T request, BatchGroup group, Optional<String> version, Optional<RoutingKey> key) {
        this.key = key;
        this.version = version;
        this.request = request;
        this.group = group;
    }

    public Optional<RoutingKey> key() {
        return key;
    }

    /** Whether the request belongs to the share of a canary or a shadow. Its key decides, or else chance. */
    public boolean isInShare(int percent, RandomGenerator random) {
        if (percent == 0) return false;
        return key.isPresent() ? key.get().isInShare(percent) : random.nextInt(100) < percent;
    }

    public T request() {
        return request;
    }
}
