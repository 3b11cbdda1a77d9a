package io.mobula.node;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides which executors wait for jobs on a node (ADR 136). A <em>fresh</em> one has run no job, and fits every owner.
 * A <em>kept</em> one fits only the owner of its last job.
 *
 * <p>Kept executors take the places of fresh ones, so an idle node has no more processes for them. If the last two jobs
 * had different owners, all places are for fresh ones. Pure, and not thread-safe.
 *
 * @param <P> an executor's process
 */
final class SparePool<P> {
    private record Kept<P>(P process, JobOwner owner, long sinceNanos) {}

    private final int places;
    private final long keepNanos;
    private final ArrayDeque<P> fresh = new ArrayDeque<>();
    /** The oldest comes first. */
    private final ArrayDeque<Kept<P>> kept = new ArrayDeque<>();

    private Optional<JobOwner> lastOwner = Optional.empty();
    private boolean ownerChanged;

    SparePool(int places, Duration keep) {
        this.places = places;
        this.keepNanos = keep.toNanos();
    }

    void addFresh(P process) {
        fresh.add(process);
    }

    void addKept(P process, JobOwner owner, long nowNanos) {
        kept.add(new Kept<>(process, owner, nowNanos));
    }

    /** Removes the executor that the owner has used last, or else a fresh one. */
    Optional<P> take(JobOwner owner) {
        ownerChanged = lastOwner.isPresent() && !lastOwner.get().equals(owner);
        lastOwner = Optional.of(owner);
        Optional<P> found = kept.reversed().stream()
                .filter(one -> one.owner.equals(owner))
                .map(Kept::process)
                .findFirst()
                .or(() -> Optional.ofNullable(fresh.peek()));
        found.ifPresent(this::remove);
        return found;
    }

    void remove(P process) {
        fresh.remove(process);
        kept.removeIf(one -> one.process.equals(process));
    }

    /** Removes the executors that have waited too long, or have no place. */
    List<P> removeSurplus(long nowNanos) {
        var surplus = new ArrayList<P>();
        int keptPlaces = ownerChanged ? 0 : places;
        while (kept.size() > keptPlaces || (!kept.isEmpty() && nowNanos - kept.getFirst().sinceNanos >= keepNanos))
            surplus.add(kept.remove().process);
        while (fresh.size() + kept.size() > places) surplus.add(fresh.removeLast());
        return surplus;
    }

    boolean lacksFresh() {
        return fresh.size() + kept.size() < places;
    }

    List<P> removeAll() {
        var all = new ArrayList<>(fresh);
        kept.forEach(one -> all.add(one.process));
        fresh.clear();
        kept.clear();
        return all;
    }

    boolean hasOneFor(JobOwner owner) {
        return !fresh.isEmpty() || kept.stream().anyMatch(one -> one.owner.equals(owner));
    }

    boolean isEmpty() {
        return fresh.isEmpty() && kept.isEmpty();
    }
}
