package io.mobula.core.directory;

import io.mobula.core.id.ActorId;
import io.mobula.core.id.GroupId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.DurableValue;
import io.mobula.core.message.Opaque;
import io.mobula.core.message.WaitReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.pcollections.TreePMap;

/** A directory while one entry or death is applied to it, with all consequences. Keeps the indexes consistent with the records. Used for one entry only. */
final class DirectoryUpdate {
    private final Directory base;
    private DirectoryView view;
    private TreePMap<ActorId, Creation> creations;
    private TreePMap<ActorId, List<DurableValue>> snapshotFiles;
    private TreePMap<GroupId, Reservation> reservations;
    private TreePMap<ActorName, ActorId> names;
    private TreePMap<Long, Subject> waiting;
    private Ledger ledger;
    private TreePMap<ProcessId, Integer> detached;
    private TreePMap<ProcessId, Boolean> lingering;
    private Refusals refusals;

    /** The actors and groups whose records have changed. */
    private final Set<Subject> changed = new TreeSet<>();

    DirectoryUpdate(Directory base) {
        this.base = base;
        view = base.view();
        creations = base.creations();
        snapshotFiles = base.snapshotFiles();
        reservations = base.reservations();
        names = base.names();
        waiting = base.waiting();
        ledger = base.ledger();
        detached = base.detached();
        lingering = base.lingering();
        refusals = base.refusals();
    }

    /** The directory before the entry. */
    Directory base() {
        return base;
    }

    Directory build() {
        Dependents dependents = base.dependents();
        for (Subject subject : changed)
            dependents = dependents.changed(
                    subject,
                    Dependents.Needs.of(subject, base.view(), base.reservations()),
                    Dependents.Needs.of(subject, view, reservations));
        return new Directory(
                view,
                creations,
                snapshotFiles,
                reservations,
                names,
                waiting,
                ledger,
                detached,
                lingering,
                refusals,
                dependents);
    }

    /** The present records of the actors among these, unless they are forgotten. */
    List<ActorRecord> actors(Set<Subject> among) {
        var actors = new ArrayList<ActorRecord>();
        for (Subject subject : among)
            if (subject instanceof Subject.OfActor(ActorId id)) view.actor(id).ifPresent(actors::add);
        return actors;
    }

    List<GroupRecord> groups(Set<Subject> among) {
        var groups = new ArrayList<GroupRecord>();
        for (Subject subject : among)
            if (subject instanceof Subject.OfGroup(GroupId id)) view.group(id).ifPresent(groups::add);
        return groups;
    }

    DirectoryView view() {
        return view;
    }

    Ledger ledger() {
        return ledger;
    }

    /** The actor if it is alive and in this epoch. */
    Optional<ActorRecord> living(ActorId id, int epoch) {
        return view.actor(id).filter(actor -> actor.epoch() == epoch && !actor.isDead());
    }

    Optional<GroupRecord> livingGroup(GroupId id, int epoch) {
        return view.group(id).filter(group -> group.epoch() == epoch && reservations.containsKey(id));
    }

    Creation creation(ActorId living) {
        return creations.get(living);
    }

    Reservation reservation(GroupId living) {
        return reservations.get(living);
    }

    Optional<ActorId> named(ActorName name) {
        return Optional.ofNullable(names.get(name));
    }

    Optional<DirectoryReply> refusal(Subject subject) {
        return refusals.of(subject);
    }

    DirectoryReply refuse(Subject subject, DirectoryReply reply) {
        refusals = refusals.with(subject, reply);
        return reply;
    }

    boolean lingers(ProcessId job) {
        return lingering.containsKey(job);
    }

    /**
     * Keeps the job of a dead driver if it has a living detached actor.
     *
     * @return whether there is one
     */
    boolean linger(ProcessId driver) {
        if (!detached.containsKey(driver)) return false;
        lingering = lingering.plus(driver, true);
        return true;
    }

    ActorRecord add(ActorSpec spec, Opaque factory, String why) {
        var record = new ActorRecord(spec, nextVersion(), 1, new ActorRecord.Waiting(WaitReason.other(why)));
        view = view.with(record);
        changed.add(new Subject.OfActor(spec.id()));
        creations = creations.plus(spec.id(), new Creation(factory, 0, SavedSnapshot.none(), record.version()));
        waiting = waiting.plus(record.version(), new Subject.OfActor(spec.id()));
        if (!spec.name().isEmpty()) names = names.plus(new ActorName(spec.namespace(), spec.name()), spec.id());
        if (spec.detached()) detached = detached.plus(spec.job(), detached.getOrDefault(spec.job(), 0) + 1);
        return record;
    }

    void saved(ActorId id, long number, SavedSnapshot state) {
        creations = creations.plus(id, creation(id).saved(number, state));
        snapshotFiles = state.files().isEmpty() ? snapshotFiles.minus(id) : snapshotFiles.plus(id, state.files());
    }

    void place(ActorRecord actor, ProcessId at) {
        waiting = waiting.minus(creation(actor.id()).queued());
        ledger = ledger.taking(actor.spec(), at);
        put(actor, actor.epoch(), new ActorRecord.Placed(at));
    }

    void alive(ActorRecord actor, ProcessId at) {
        put(actor, actor.epoch(), new ActorRecord.Alive(at));
    }

    void explain(ActorRecord waitingActor, WaitReason why) {
        put(waitingActor, waitingActor.epoch(), new ActorRecord.Waiting(why));
    }

    /** Ends the actor's current life. It gets another one if it has a restart left. */
    void endLife(ActorRecord actor, ActorEnd cause, String detail) {
        int restarts = actor.spec().policy().maxRestarts();
        if (restarts >= 0 && actor.epoch() > restarts) {
            endForGood(actor, cause, detail, Opaque.EMPTY);
            return;
        }
        leave(actor);
        long place = nextVersion();
        creations = creations.plus(actor.id(), creation(actor.id()).queuedAt(place));
        waiting = waiting.plus(place, new Subject.OfActor(actor.id()));
        put(actor, actor.epoch() + 1, new ActorRecord.Waiting(WaitReason.other("it is restarted: " + detail)));
    }

    /** Ends the actor for good. If it was the last detached actor of a dead driver's job, the job ends too. */
    void endForGood(ActorRecord actor, ActorEnd cause, String detail, Opaque failure) {
        leave(actor);
        ActorSpec spec = actor.spec();
        creations = creations.minus(spec.id());
        snapshotFiles = snapshotFiles.minus(spec.id());
        if (!spec.name().isEmpty()) names = names.minus(new ActorName(spec.namespace(), spec.name()));
        put(actor, actor.epoch(), new ActorRecord.Dead(cause, detail, Directory.bounded(failure)));
        spec.bundle().ifPresent(bundle -> endWithItsActor(bundle.group()));
        if (!spec.detached()) return;
        int left = detached.getOrDefault(spec.job(), 0) - 1;
        detached = left == 0 ? detached.minus(spec.job()) : detached.plus(spec.job(), left);
        if (left == 0 && lingering.containsKey(spec.job())) {
            lingering = lingering.minus(spec.job());
            DeathSteps.jobEnded(this, spec.job(), "the last detached actor of its job has ended");
        }
    }

    /** Removes a process that was started only for this actor. */
    private void endWithItsActor(GroupId id) {
        view.group(id)
                .filter(group ->
                        reservations.containsKey(id) && group.spec().process().isPresent())
                .ifPresent(group -> GroupSteps.remove(this, group, new GroupRecord.Removed("its actor has ended")));
    }

    private void leave(ActorRecord actor) {
        switch (actor.state()) {
            case ActorRecord.Waiting _ ->
                waiting = waiting.minus(creation(actor.id()).queued());
            case ActorRecord.Placed(ProcessId at) -> ledger = ledger.givingBack(actor.spec(), at);
            case ActorRecord.Alive(ProcessId at) -> ledger = ledger.givingBack(actor.spec(), at);
            case ActorRecord.Dead _ -> throw new IllegalStateException(actor.id() + " has ended already");
        }
    }

    private void put(ActorRecord actor, int epoch, ActorRecord.State state) {
        view = view.with(actor.next(nextVersion(), epoch, state));
        changed.add(new Subject.OfActor(actor.id()));
    }

    GroupRecord add(GroupSpec spec, WaitReason why) {
        var record = new GroupRecord(spec, nextVersion(), 1, new GroupRecord.Waiting(why));
        view = view.with(record);
        changed.add(new Subject.OfGroup(spec.id()));
        reservations =
                reservations.plus(spec.id(), Reservation.none(spec.bundles().size(), record.version()));
        waiting = waiting.plus(record.version(), new Subject.OfGroup(spec.id()));
        return record;
    }

    /** Assigns nodes to the bundles. Bundles that keep their node are counted in the ledger already. */
    void place(GroupRecord group, List<ProcessId> nodes) {
        Reservation before = reservation(group.id());
        waiting = waiting.minus(before.queued());
        for (int i = 0; i < nodes.size(); i++) {
            if (before.node(i).isEmpty())
                ledger = ledger.taking(nodes.get(i), group.spec().bundles().get(i));
        }
        reservations = reservations.plus(group.id(), Reservation.at(nodes, before.queued()));
        put(group, group.epoch(), new GroupRecord.Placed(nodes));
    }

    /** Moves a bundle to another process of the same node. The ledger counts resources by node, so it does not change. */
    void move(GroupRecord group, int bundle, ProcessId to, List<ProcessId> nodes) {
        reservations = reservations.plus(group.id(), reservation(group.id()).moved(bundle, to));
        var next = new ArrayList<>(nodes);
        next.set(bundle, to);
        put(group, group.epoch(), new GroupRecord.Placed(next));
    }

    void reserved(GroupRecord group, int bundle, List<ProcessId> nodes) {
        Reservation now = reservation(group.id()).reserved(bundle);
        reservations = reservations.plus(group.id(), now);
        if (now.complete()) put(group, group.epoch(), new GroupRecord.Ready(nodes));
    }

    void explain(GroupRecord waitingGroup, WaitReason why) {
        put(waitingGroup, waitingGroup.epoch(), new GroupRecord.Waiting(why));
    }

    /** Places the group again, because the node of some of its bundles has died. */
    void displace(GroupRecord group, ProcessId dead, String why) {
        Reservation before = reservation(group.id());
        for (int i = 0; i < before.bundles().size(); i++) {
            if (before.node(i).filter(at -> DeathSteps.isOf(at, dead)).isPresent())
                ledger = ledger.givingBack(dead, group.spec().bundles().get(i));
        }
        if (group.state() instanceof GroupRecord.Waiting) waiting = waiting.minus(before.queued());
        long place = nextVersion();
        reservations = reservations.plus(group.id(), before.without(dead, place));
        waiting = waiting.plus(place, new Subject.OfGroup(group.id()));
        put(group, group.epoch() + 1, new GroupRecord.Waiting(WaitReason.other(why)));
    }

    void remove(GroupRecord group, GroupRecord.Removed end) {
        Reservation before = reservation(group.id());
        if (group.state() instanceof GroupRecord.Waiting) waiting = waiting.minus(before.queued());
        for (int i = 0; i < before.bundles().size(); i++) {
            Optional<ProcessId> at = before.node(i);
            if (at.isPresent())
                ledger = ledger.givingBack(at.get(), group.spec().bundles().get(i));
        }
        reservations = reservations.minus(group.id());
        put(group, group.epoch(), end);
    }

    private void put(GroupRecord group, int epoch, GroupRecord.State state) {
        view = view.with(group.next(nextVersion(), epoch, state));
        changed.add(new Subject.OfGroup(group.id()));
    }

    private long nextVersion() {
        return view.version() + 1;
    }
}
