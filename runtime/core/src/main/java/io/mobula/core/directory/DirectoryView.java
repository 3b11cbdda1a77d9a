package io.mobula.core.directory;

import io.mobula.core.id.ActorId;
import io.mobula.core.id.GroupId;
import io.mobula.core.id.ProcessId;
import java.util.ArrayList;
import java.util.Optional;
import org.pcollections.TreePMap;

/**
 * Records of actors and groups. The control log's replicas have all of them; other processes have those of the jobs that they follow (CTL-20).
 *
 * <p>Records of ended actors and groups are kept for a while: the latest {@value #TOMBSTONES}, and at most {@value #TOMBSTONE_BYTES} bytes. A process that is further behind may miss the end of
 * an actor. If it asks for it later, it is told that the actor is forgotten.
 *
 * <p>In the log, and in a copy that {@link #learn} keeps, the version of a change is that of its record. Records of different jobs reach a process in any order, so {@link #merge} gives the changes
 * the process's own versions.
 *
 * <p>Cost: O(log n) for a change, O(changes) to collect what a process has missed.
 *
 * @param version version of the latest change
 * @param byVersion the actor or group changed at each version, if it has not changed since; used by {@link #since}
 * @param byJob the same for each job that has records
 * @param merged the version of each latest change that is not the version of its record
 * @param dead ended actors and groups, by the version of their end
 * @param deadBytes approximate size of the records of ended actors and groups
 */
public record DirectoryView(
        long version,
        TreePMap<ActorId, ActorRecord> actors,
        TreePMap<GroupId, GroupRecord> groups,
        TreePMap<Long, Subject> byVersion,
        TreePMap<ProcessId, TreePMap<Long, Subject>> byJob,
        TreePMap<Subject, Long> merged,
        TreePMap<Long, Subject> dead,
        long deadBytes) {
    /** Maximum number of ended actors and groups to remember. */
    public static final int TOMBSTONES = 10_000;

    /** Maximum total size of the remembered records of ended actors and groups. */
    public static final long TOMBSTONE_BYTES = 16 << 20;

    /** Target size of one change message. This is far below the largest frame and leaves room for one record with a failure. */
    public static final long BYTES_PER_CHANGE = 256 << 10;

    public static final DirectoryView EMPTY = new DirectoryView(
            0,
            TreePMap.empty(),
            TreePMap.empty(),
            TreePMap.empty(),
            TreePMap.empty(),
            TreePMap.empty(),
            TreePMap.empty(),
            0);

    public Optional<ActorRecord> actor(ActorId id) {
        return Optional.ofNullable(actors.get(id));
    }

    public Optional<GroupRecord> group(GroupId id) {
        return Optional.ofNullable(groups.get(id));
    }

    /** Whether an actor or group of the job has not ended. */
    public boolean hasLiving(ProcessId job) {
        return changesOf(job).keySet().stream().anyMatch(changed -> !dead.containsKey(changed));
    }

    /** The changes after version {@code known}, oldest first, up to about {@code limitBytes}. Empty if there are none. */
    public Optional<DirectoryChange> since(long known, long limitBytes) {
        return known >= version ? Optional.empty() : Optional.of(collect(byVersion, known, version, limitBytes));
    }

    /** The same for the actors and groups of one job. */
    public Optional<DirectoryChange> since(ProcessId job, long known, long limitBytes) {
        TreePMap<Long, Subject> changes = changesOf(job);
        if (changes.isEmpty() || known >= changes.lastKey()) return Optional.empty();
        return Optional.of(collect(changes, known, changes.lastKey(), limitBytes));
    }

    private TreePMap<Long, Subject> changesOf(ProcessId job) {
        return byJob.getOrDefault(job, TreePMap.empty());
    }

    private DirectoryChange collect(TreePMap<Long, Subject> changes, long known, long last, long limitBytes) {
        var changedActors = new ArrayList<ActorRecord>();
        var changedGroups = new ArrayList<GroupRecord>();
        long bytes = 0;
        for (var change : changes.tailMap(known, false).entrySet()) {
            ActorRecord actor = change.getValue() instanceof Subject.OfActor(ActorId id) ? actors.get(id) : null;
            bytes += actor != null ? RecordSize.of(actor) : RecordSize.of(this, change.getValue());
            if (bytes > limitBytes && !(changedActors.isEmpty() && changedGroups.isEmpty()))
                return new DirectoryChange(known, change.getKey() - 1, changedActors, changedGroups);
            if (actor != null) changedActors.add(actor);
            else if (change.getValue() instanceof Subject.OfGroup(GroupId id)) changedGroups.add(groups.get(id));
        }
        return new DirectoryChange(known, last, changedActors, changedGroups);
    }

    /** Applies a change to a copy of the whole directory. Records that are older than the known ones are ignored. The change must not skip a version that this view lacks. */
    public DirectoryView learn(DirectoryChange change) {
        var now = this;
        for (GroupRecord group : change.groups()) now = now.with(group);
        for (ActorRecord actor : change.actors()) now = now.with(actor);
        return change.version() > now.version
                ? new DirectoryView(
                        change.version(),
                        now.actors,
                        now.groups,
                        now.byVersion,
                        now.byJob,
                        now.merged,
                        now.dead,
                        now.deadBytes)
                : now;
    }

    /** Adds the records that are newer than the known ones, each as the next version of this view. */
    public DirectoryView merge(DirectoryChange change) {
        var now = this;
        for (GroupRecord group : change.groups()) now = now.with(group, now.version + 1);
        for (ActorRecord actor : change.actors()) now = now.with(actor, now.version + 1);
        return now;
    }

    DirectoryView with(ActorRecord actor) {
        return with(actor, actor.version());
    }

    DirectoryView with(GroupRecord group) {
        return with(group, group.version());
    }

    private DirectoryView with(ActorRecord actor, long changed) {
        ActorRecord before = actors.get(actor.id());
        if (before != null && before.version() >= actor.version()) return this;
        var subject = new Subject.OfActor(actor.id());
        DirectoryView rest = before == null ? this : unlisted(subject, Summary.of(before));
        return rest.holding(actors.plus(actor.id(), actor), groups)
                .listed(subject, Summary.of(actor), changed)
                .forgetting();
    }

    private DirectoryView with(GroupRecord group, long changed) {
        GroupRecord before = groups.get(group.id());
        if (before != null && before.version() >= group.version()) return this;
        var subject = new Subject.OfGroup(group.id());
        DirectoryView rest = before == null ? this : unlisted(subject, Summary.of(before));
        return rest.holding(actors, groups.plus(group.id(), group))
                .listed(subject, Summary.of(group), changed)
                .forgetting();
    }

    private DirectoryView holding(TreePMap<ActorId, ActorRecord> newActors, TreePMap<GroupId, GroupRecord> newGroups) {
        return new DirectoryView(version, newActors, newGroups, byVersion, byJob, merged, dead, deadBytes);
    }

    /**
     * The parts of a record that the indexes need.
     *
     * @param deadBytes the record's size if it has ended, else 0
     */
    private record Summary(ProcessId job, long version, boolean ended, long deadBytes) {
        static Summary of(ActorRecord actor) {
            boolean ended = actor.isDead();
            return new Summary(actor.spec().job(), actor.version(), ended, ended ? RecordSize.of(actor) : 0);
        }

        static Summary of(GroupRecord group) {
            boolean ended = group.isRemoved();
            return new Summary(group.spec().job(), group.version(), ended, ended ? RecordSize.of(group) : 0);
        }
    }

    private Summary summary(Subject subject) {
        return switch (subject) {
            case Subject.OfActor(ActorId id) -> Summary.of(actors.get(id));
            case Subject.OfGroup(GroupId id) -> Summary.of(groups.get(id));
        };
    }

    /** Adds the subject's record to the indexes. */
    private DirectoryView listed(Subject subject, Summary record, long changed) {
        Long key = changed; // one object for all indexes
        return new DirectoryView(
                Math.max(version, changed),
                actors,
                groups,
                byVersion.plus(key, subject),
                byJob.plus(record.job(), changesOf(record.job()).plus(key, subject)),
                changed == record.version() ? merged : merged.plus(subject, key),
                record.ended() ? dead.plus(key, subject) : dead,
                deadBytes + record.deadBytes());
    }

    /** Removes the subject's record from the indexes. */
    private DirectoryView unlisted(Subject subject, Summary record) {
        Long changed = merged.getOrDefault(subject, record.version());
        TreePMap<Long, Subject> rest = changesOf(record.job()).minus(changed);
        return new DirectoryView(
                version,
                actors,
                groups,
                byVersion.minus(changed),
                rest.isEmpty() ? byJob.minus(record.job()) : byJob.plus(record.job(), rest),
                merged.minus(subject),
                record.ended() ? dead.minus(changed) : dead,
                deadBytes - record.deadBytes());
    }

    private DirectoryView forgetting() {
        var now = this;
        while (now.dead.size() > TOMBSTONES || (now.deadBytes > TOMBSTONE_BYTES && now.dead.size() > 1)) {
            Subject subject = now.dead.firstEntry().getValue();
            now = now.unlisted(subject, now.summary(subject))
                    .holding(
                            subject instanceof Subject.OfActor(ActorId id) ? now.actors.minus(id) : now.actors,
                            subject instanceof Subject.OfGroup(GroupId id) ? now.groups.minus(id) : now.groups);
        }
        return now;
    }

    @Override
    public String toString() {
        return "version " + version + " of " + actors.size() + " actors and " + groups.size() + " groups, "
                + dead.size() + " of them ended";
    }
}
