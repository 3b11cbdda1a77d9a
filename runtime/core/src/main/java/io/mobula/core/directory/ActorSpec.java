package io.mobula.core.directory;

import io.mobula.core.id.ActorId;
import io.mobula.core.id.BundleId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.Demand;
import io.mobula.core.message.DurableValue;
import io.mobula.core.message.Lifetime;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The properties of an actor that stay the same in all its lives.
 *
 * @param job the job whose code it runs; the actor ends with it, unless it is detached
 * @param owner the process that started it; the actor ends with it, unless it is detached
 * @param handle one ref that represents all handles of the actor; when it is freed, nobody can call the actor any more; empty for a detached actor
 * @param name unique among the living actors of the namespace; empty for no name
 * @param type the class that its handle was created with
 * @param demand resources that it holds while it lives
 * @param bundle the placement-group bundle that provides these resources, if any
 * @param lanes its concurrency groups; the first is the default group and has an empty name
 * @param values durable values that its factory needs; kept while it lives; empty if the spec was read from a handle
 * @param codeHash the version of a detached actor's class (ADR 142); empty if it is unknown, or the spec was read from a handle
 */
public record ActorSpec(
        ActorId id,
        ProcessId job,
        ProcessId owner,
        Optional<RefKey> handle,
        String namespace,
        String name,
        String type,
        Demand demand,
        Optional<BundleId> bundle,
        List<Lane> lanes,
        Policy policy,
        List<DurableValue> values,
        OptionalLong codeHash) {
    /** A concurrency group, with the maximum number of calls that run at once. */
    public record Lane(String name, int limit) {
        public Lane {
            if (limit < 1)
                throw new IllegalArgumentException("a concurrency group needs a limit of at least 1, not " + limit);
        }
    }

    /**
     * The actor's rules for restarts, retries, snapshots and its lifetime.
     *
     * @param maxRestarts maximum number of restarts; -1 for no limit
     * @param maxTaskRetries maximum number of retries of a call that may have run
     * @param maxPendingCalls maximum number of open calls of one process; {@link Integer#MAX_VALUE} for no limit
     * @param snapshotNanos the work that a restart of a restorable actor may lose at most; 0 for none
     * @param starter the lifetime of the task that started the actor; not set if the spec was read from a handle
     */
    public record Policy(
            int maxRestarts,
            int maxTaskRetries,
            int maxPendingCalls,
            boolean detached,
            long snapshotNanos,
            Lifetime starter) {
        public Policy(int maxRestarts, int maxTaskRetries, int maxPendingCalls, boolean detached, long snapshotNanos) {
            this(maxRestarts, maxTaskRetries, maxPendingCalls, detached, snapshotNanos, Lifetime.JOB);
        }

        public Policy startedBy(Lifetime task) {
            return new Policy(maxRestarts, maxTaskRetries, maxPendingCalls, detached, snapshotNanos, task);
        }

        /** The lifetime of the tasks and calls that the actor submits. */
        public Lifetime taskLifetime() {
            return detached ? Lifetime.DETACHED : starter;
        }

        Policy restartingOnceMore() {
            return new Policy(maxRestarts + 1, maxTaskRetries, maxPendingCalls, detached, snapshotNanos, starter);
        }
    }

    /** For an actor that needs no durable values. */
    public ActorSpec(
            ActorId id,
            ProcessId job,
            ProcessId owner,
            Optional<RefKey> handle,
            String namespace,
            String name,
            String type,
            Demand demand,
            Optional<BundleId> bundle,
            List<Lane> lanes,
            Policy policy) {
        this(
                id,
                job,
                owner,
                handle,
                namespace,
                name,
                type,
                demand,
                bundle,
                lanes,
                policy,
                List.of(),
                OptionalLong.empty());
    }

    public ActorSpec {
        values = List.copyOf(values);
        lanes = List.copyOf(lanes);
        if (lanes.isEmpty() || !lanes.getFirst().name().isEmpty())
            throw new IllegalArgumentException(
                    "the first concurrency group must be the default one, without a name: " + lanes);
    }

    public ActorSpec with(List<DurableValue> needed) {
        return new ActorSpec(
                id, job, owner, handle, namespace, name, type, demand, bundle, lanes, policy, needed, codeHash);
    }

    public ActorSpec withCodeHash(OptionalLong hash) {
        return new ActorSpec(
                id, job, owner, handle, namespace, name, type, demand, bundle, lanes, policy, values, hash);
    }

    /** The same properties for a route to this actor (CALL-8). */
    public ActorSpec as(ActorId route, String shown) {
        return new ActorSpec(
                route, job, owner, handle, namespace, shown, type, demand, bundle, lanes, policy, values, codeHash);
    }

    ActorSpec with(Policy other) {
        return new ActorSpec(
                id, job, owner, handle, namespace, name, type, demand, bundle, lanes, other, values, codeHash);
    }

    public boolean detached() {
        return policy.detached();
    }
}
