package io.mobula.core.directory;

import io.mobula.core.id.ActorId;
import io.mobula.core.id.GroupId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.DurableValue;
import io.mobula.core.message.Opaque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.pcollections.TreePMap;

/**
 * The state of all actors and placement groups. It results from the entries and deaths in the control log, so it is the same on every replica.
 *
 * <p>Immutable and based on persistent maps. An entry costs O(log n), which allows hundreds of entries per second with ten thousand actors. A death costs that for each actor and group that it affects.
 *
 * <p>Source: the life cycle of an actor follows Ray (restarts, detached actors, one node for all calls).
 *
 * @param creations data of the living actors
 * @param snapshotFiles the durable values of the last snapshot of each living actor that has some
 * @param reservations bundles of the existing groups
 * @param names the living actors that have a name
 * @param waiting actors and groups that wait for a node, oldest first
 * @param detached number of living detached actors of each job
 * @param lingering dead drivers whose jobs still have detached actors, so their code is kept
 */
public record Directory(
        DirectoryView view,
        TreePMap<ActorId, Creation> creations,
        TreePMap<ActorId, List<DurableValue>> snapshotFiles,
        TreePMap<GroupId, Reservation> reservations,
        TreePMap<ActorName, ActorId> names,
        TreePMap<Long, Subject> waiting,
        Ledger ledger,
        TreePMap<ProcessId, Integer> detached,
        TreePMap<ProcessId, Boolean> lingering,
        Refusals refusals,
        Dependents dependents) {
    /** Maximum size of a factory with its captured values; larger values are captured as refs. */
    public static final int MAX_FACTORY_BYTES = 1 << 20;

    /** Maximum size of a snapshot in the control log; a larger one is saved as a durable value. */
    public static final int MAX_INLINE_SNAPSHOT_BYTES = 1 << 20;

    /** Maximum size of a factory's encoded exception. A larger one is left out; its text is still in the detail. */
    public static final int MAX_FAILURE_BYTES = 64 << 10;

    public static final int MAX_BUNDLES = 1_000;

    public static final Directory EMPTY = new Directory(
            DirectoryView.EMPTY,
            TreePMap.empty(),
            TreePMap.empty(),
            TreePMap.empty(),
            TreePMap.empty(),
            TreePMap.empty(),
            Ledger.EMPTY,
            TreePMap.empty(),
            TreePMap.empty(),
            Refusals.NONE,
            Dependents.NONE);

    /** Restores a directory from a snapshot and rebuilds the other fields. */
    public static Directory of(
            DirectoryView view,
            TreePMap<ActorId, Creation> creations,
            TreePMap<GroupId, Reservation> reservations,
            TreePMap<ProcessId, Boolean> lingering,
            Refusals refusals) {
        return new IndexRebuilder(view, creations, reservations).directory(lingering, refusals);
    }

    /**
     * The directory after an entry, and the reply to that entry.
     *
     * @param reply the answer to {@link DirectoryEntry.Asked}; empty for other entries
     */
    public record Applied(Directory directory, Optional<DirectoryReply> reply) {}

    public Applied apply(DirectoryEntry entry, ClusterInfo cluster) {
        var update = new DirectoryUpdate(this);
        Optional<DirectoryReply> reply = switch (entry) {
            case DirectoryEntry.Asked(DirectoryRequest request) -> Optional.of(asked(update, request, cluster));
            case DirectoryEntry.Decided decided -> {
                DecidedSteps.apply(update, decided, cluster);
                yield Optional.empty();
            }
        };
        return new Applied(update.build(), reply);
    }

    private static DirectoryReply asked(DirectoryUpdate update, DirectoryRequest request, ClusterInfo cluster) {
        return switch (request) {
            case DirectoryRequest.CreateActor create -> ActorSteps.create(update, create, cluster);
            case DirectoryRequest.EndActor end -> ActorSteps.end(update, end);
            case DirectoryRequest.ActorStarted started -> ActorSteps.started(update, started);
            case DirectoryRequest.ActorEnded ended -> ActorSteps.ended(update, ended);
            case DirectoryRequest.SaveSnapshot save -> ActorSteps.save(update, save, cluster);
            case DirectoryRequest.CreateGroup create -> GroupSteps.create(update, create.spec(), cluster);
            case DirectoryRequest.BundleReserved reserved -> GroupSteps.reserved(update, reserved);
            case DirectoryRequest.BundleMoved moved -> GroupSteps.moved(update, moved, cluster);
            case DirectoryRequest.RemoveGroup remove -> GroupSteps.remove(update, remove);
            case DirectoryRequest.FindActor find -> update.base().find(find);
            case DirectoryRequest.LookUpActor(ActorId actor) -> update.base().lookUp(actor);
            case DirectoryRequest.FetchCreation fetch -> update.base().fetch(fetch);
        };
    }

    /** Answers a request that changes nothing. Such requests need no log entry. Empty for other requests. */
    public Optional<DirectoryReply> read(DirectoryRequest request) {
        return switch (request) {
            case DirectoryRequest.FindActor find -> Optional.of(find(find));
            case DirectoryRequest.LookUpActor(ActorId actor) -> Optional.of(lookUp(actor));
            case DirectoryRequest.FetchCreation fetch -> Optional.of(fetch(fetch));
            case DirectoryRequest.CreateActor _,
                    DirectoryRequest.EndActor _,
                    DirectoryRequest.ActorStarted _,
                    DirectoryRequest.ActorEnded _,
                    DirectoryRequest.SaveSnapshot _,
                    DirectoryRequest.CreateGroup _,
                    DirectoryRequest.BundleReserved _,
                    DirectoryRequest.BundleMoved _,
                    DirectoryRequest.RemoveGroup _ -> Optional.empty();
        };
    }

    /** Replaces the record in an answer by its latest state, so that the requester also sees decisions made in the same step. */
    public DirectoryReply latest(DirectoryReply reply) {
        return switch (reply) {
            case DirectoryReply.Found found ->
                new DirectoryReply.Found(view.actor(found.actor().id()).orElse(found.actor()));
            case DirectoryReply.FoundGroup found ->
                new DirectoryReply.FoundGroup(view.group(found.group().id()).orElse(found.group()));
            case DirectoryReply.Done _,
                    DirectoryReply.NameTaken _,
                    DirectoryReply.NoSuchActor _,
                    DirectoryReply.Creation _,
                    DirectoryReply.Outdated _,
                    DirectoryReply.Refused _ -> reply;
        };
    }

    /** Handles the death of a process. Actors and bundles there get a new node or end; everything that the process owned ends. {@code cluster} no longer contains the process. */
    public Directory died(ProcessId process, String why) {
        var update = new DirectoryUpdate(this);
        if (process.isNode()) {
            DeathSteps.nodeDied(update, process, why);
        } else {
            DeathSteps.driverDied(update, process, why);
        }
        return update.build();
    }

    /**
     * Handles the death of an executor.
     *
     * @param spares selects the actors that use up no restart, because they did not cause the death
     */
    public Directory executorDied(ProcessId executor, String why, Predicate<ActorId> spares) {
        var update = new DirectoryUpdate(this);
        DeathSteps.executorDied(update, executor, why, spares);
        return update.build();
    }

    /** Whether the driver is dead, but its job still has a living detached actor. */
    public boolean lingers(ProcessId driver) {
        return lingering.containsKey(driver);
    }

    /** The living detached actor that has this group as its own process. */
    Optional<ActorRecord> detachedActorOf(GroupSpec group) {
        if (!group.detached()) return Optional.empty();
        for (Subject subject : dependents.of(group.id()))
            if (subject instanceof Subject.OfActor(ActorId id)
                    && view.actors().get(id).spec().detached()) return view.actor(id);
        return Optional.empty();
    }

    private DirectoryReply find(DirectoryRequest.FindActor find) {
        ActorId id = names.get(new ActorName(find.namespace(), find.name()));
        return id == null
                ? new DirectoryReply.NoSuchActor()
                : new DirectoryReply.Found(view.actors().get(id));
    }

    private DirectoryReply lookUp(ActorId actor) {
        return view.actor(actor)
                .<DirectoryReply>map(DirectoryReply.Found::new)
                .orElseGet(DirectoryReply.NoSuchActor::new);
    }

    private DirectoryReply fetch(DirectoryRequest.FetchCreation fetch) {
        ActorRecord actor = view.actors().get(fetch.actor());
        if (actor == null) return new DirectoryReply.NoSuchActor();
        Creation creation = creations.get(fetch.actor());
        if (creation == null || actor.epoch() != fetch.epoch()) return new DirectoryReply.Outdated();
        return new DirectoryReply.Creation(
                fetch.actor(), creation.factory(), creation.snapshotNumber(), creation.snapshot());
    }

    static Opaque bounded(Opaque failure) {
        return failure.bytes().length > MAX_FAILURE_BYTES ? Opaque.EMPTY : failure;
    }

    @Override
    public String toString() {
        return "directory at " + view + ", " + waiting.size() + " waiting";
    }
}
