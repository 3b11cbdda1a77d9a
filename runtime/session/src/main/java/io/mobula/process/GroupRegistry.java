package io.mobula.process;

import io.mobula.core.directory.GroupRecord;
import io.mobula.core.id.GroupId;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The placement groups that the directory has reported, and the threads that wait for them. */
public final class GroupRegistry {
    private final ConcurrentHashMap<GroupId, GroupRecord> known = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<GroupId, Waiter> awaited = new ConcurrentHashMap<>();
    private final Shapes shapes;

    private record Waiter(CompletableFuture<GroupRecord> settled, Predicate<GroupRecord> hopeless) {}

    GroupRegistry(Shapes shapes) {
        this.shapes = shapes;
    }

    public @Nullable GroupRecord latest(GroupId group) {
        return known.get(group);
    }

    /** The groups of the followed jobs that were not removed. */
    public Collection<GroupRecord> present() {
        return known.values();
    }

    /**
     * Completes when the group is ready, removed or hopeless. Call it before the group is created, and
     * {@link #forget} afterwards.
     */
    public CompletableFuture<GroupRecord> settled(GroupId group, Predicate<GroupRecord> hopeless) {
        return awaited.computeIfAbsent(group, _ -> new Waiter(new CompletableFuture<>(), hopeless)).settled;
    }

    public void forget(GroupId group) {
        awaited.remove(group);
    }

    void learn(GroupRecord record) {
        boolean removed = record.isRemoved();
        if (removed) {
            known.remove(record.id());
            shapes.forget(record.id());
        } else {
            known.merge(record.id(), record, (old, next) -> next.version() > old.version() ? next : old);
        }
        Waiter waiter = awaited.get(record.id());
        if (waiter == null) return;
        if (removed || record.state() instanceof GroupRecord.Ready || waiter.hopeless.test(record))
            waiter.settled.complete(record);
    }
}
