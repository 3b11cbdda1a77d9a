package io.mobula.run.exec;

import io.mobula.api.spi.Transaction;
import io.mobula.run.asset.Place;
import io.mobula.run.asset.StoredVersion;
import io.mobula.run.core.AttemptId;
import io.mobula.run.core.PoolQueue;
import io.mobula.run.log.Counter;
import io.mobula.run.log.HashInput;
import io.mobula.run.log.PoolShares;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Guards the locations in a catalog that one task writes. Their writers take turns. A note in the journal has the time at
 * which a write began, and stays until an attempt succeeds (ADR 77).
 *
 * @param locations the digests of the locations. They are sorted, so that two tasks never wait for each other
 */
record LocationWrites(Scope scope, List<String> locations) {
    private static final PoolShares.Size ONE_WRITER = new PoolShares.Size(1, Duration.ZERO);

    static LocationWrites of(Scope scope, List<AssetPlaces.Use> uses) {
        return new LocationWrites(
                scope,
                uses.stream()
                        .flatMap(use -> location(scope, use).stream())
                        .distinct()
                        .sorted()
                        .toList());
    }

    private static Optional<String> location(Scope scope, AssetPlaces.Use use) {
        try {
            return scope.places
                    .map(places -> places.place(use.asset()))
                    .filter(place -> place.kind() == Place.Kind.ENTRY)
                    .map(place -> StoredVersion.digest(new HashInput()
                            .text(place.address())
                            .text(use.partition().orElse(""))));
        } catch (IllegalArgumentException noLocation) {
            return Optional.empty(); // the step fails when it looks for its inputs
        }
    }

    /**
     * Runs an attempt while no other one writes these locations. After a cancel, it does not wait for that.
     *
     * @param hasBegun whether the attempt runs already, so that a pause does not hold it back
     */
    StepHistory inTurn(boolean hasBegun, Supplier<StepHistory> attempt) {
        LiveRun run = scope.run;
        var holders = new ArrayList<AttemptId>();
        try {
            for (String location : locations) {
                AttemptId holder = holder(run, scope.path(), location);
                holders.add(holder);
                if (run.slots.containsKey(holder)) continue;
                var place = new PoolQueue.Place(scope.options.rank(), "", run.now());
                var claim = new Pools.Claim(pool(location), ONE_WRITER, place);
                boolean hasSlot =
                        hasBegun ? scope.await(run.acquire(claim, holder)) : PoolGuard.acquire(scope, claim, holder);
                if (!hasSlot) break;
            }
            return attempt.get();
        } finally {
            for (AttemptId holder : holders) {
                // The body may outlast its run, which then frees the slot.
                String pool = run.life.isCancelled() ? null : run.slots.remove(holder);
                if (pool != null) run.services.pools().release(pool, holder);
            }
        }
    }

    /** Counts the slots of an attempt that an earlier decider has begun. Call it before any step may ask for a slot. */
    static void inherit(LiveRun run, RunEvent.Began attempt) {
        if (attempt.generation() != run.generation) return;
        for (String location : attempt.locations()) {
            AttemptId holder = holder(run, attempt.path(), location);
            if (run.services.pools().inherit(pool(location), holder)) run.slots.put(holder, pool(location));
        }
    }

    private static String pool(String location) {
        return "location#" + location;
    }

    private static AttemptId holder(LiveRun run, String step, String location) {
        return new AttemptId(run.id, step + "!" + pool(location), run.generation, 1);
    }

    void noteBegin() {
        var change = new Transaction();
        for (String location : locations) RecordJournal.setHeader(change, note(location), new Counter(scope.run.now()));
        commit(change);
    }

    void noteComplete() {
        var change = new Transaction();
        for (String location : locations) change.delete(note(location));
        commit(change);
    }

    /** When the latest write began, unless it has succeeded. */
    Optional<Long> unfinishedSinceMillis() {
        return locations.stream()
                .flatMap(location -> journal().header(note(location), Counter.class).value().stream())
                .map(Counter::last)
                .max(Long::compare);
    }

    private static String note(String location) {
        return Streams.SETTING.of("writing-" + location);
    }

    private void commit(Transaction change) {
        if (!locations.isEmpty()) journal().commit(change);
    }

    private RecordJournal journal() {
        return scope.run.assets.store.journal();
    }
}
