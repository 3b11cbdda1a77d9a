package io.mobula.node;

import io.mobula.access.Confinement.Rights;
import io.mobula.api.Secret;
import io.mobula.api.error.MobulaException;
import io.mobula.api.error.ValueException;
import io.mobula.api.spi.ProjectName;
import io.mobula.core.directory.DirectoryChange;
import io.mobula.core.directory.DirectoryRequest.BundleReserved;
import io.mobula.core.directory.GroupRecord;
import io.mobula.core.directory.GroupSpec;
import io.mobula.core.directory.OwnProcess;
import io.mobula.core.id.ProcessId;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.slf4j.Logger;

/**
 * Follows the processes of detached actors until they are ready. It reads their secrets, repeats a start that failed
 * for a passing reason, and ends a process whose actor has ended meanwhile.
 *
 * <p>Thread safety: any thread; no method waits for the cluster.
 */
final class DetachedStarts implements AutoCloseable {
    private static final Duration AGAIN_AFTER = Duration.ofSeconds(1);
    private static final Logger LOG = LazyLogger.of(DetachedStarts.class);

    /** Secrets are read on these threads, because a read waits for the control nodes. */
    private static final Executor THREADS =
            work -> Threads.virtual("executor-start").start(work);

    /** The node's executors. */
    interface Processes {
        /** @param own the group's settings, with the values of its secrets */
        void launch(GroupSpec group, Rights rights, OwnProcess own, BundleReserved bundle);

        /** Waits for the control log, and throws a {@code MobulaException} without its answer. */
        Rights rightsOf(ProcessId job);

        /** Ends the bundle's process, if it has one. */
        void dismiss(BundleReserved bundle);

        /** Reports that the bundle will get no process. */
        void giveUp(BundleReserved bundle, String why);
    }

    private final BiFunction<ProjectName, String, Secret> secrets;
    private final Processes processes;
    private final Map<BundleReserved, GroupSpec> starting = new ConcurrentHashMap<>();

    /** Keeps a process from being launched after its start was cancelled. Taken before the lock of the executors. */
    private final Object launching = new Object();

    DetachedStarts(BiFunction<ProjectName, String, Secret> secrets, Processes processes) {
        this.secrets = secrets;
        this.processes = processes;
    }

    void start(GroupSpec group, BundleReserved bundle) {
        if (starting.putIfAbsent(bundle, group) == null) THREADS.execute(() -> launch(bundle));
    }

    /** Starts another process after a pause. Returns false if the bundle is not that of a starting detached actor. */
    boolean startAgain(BundleReserved bundle) {
        if (!starting.containsKey(bundle)) return false;
        CompletableFuture.delayedExecutor(AGAIN_AFTER.toMillis(), TimeUnit.MILLISECONDS, THREADS)
                .execute(() -> launch(bundle));
        return true;
    }

    private void launch(BundleReserved bundle) {
        GroupSpec group = starting.get(bundle);
        if (group == null) return;
        Rights rights;
        OwnProcess own;
        try {
            rights = processes.rightsOf(group.job());
            own = SecretVariables.reveal(group.process().orElseThrow(), name -> secrets.apply(rights.project(), name));
        } catch (ValueException | IllegalArgumentException unusable) {
            String why = unusable instanceof MobulaException coded ? coded.detail() : unusable.getMessage();
            processes.giveUp(bundle, "its process needs a secret: " + why);
            return;
        } catch (MobulaException unanswered) {
            LOG.warn(
                    "Could not read the project or the secrets of {}; trying again: {}",
                    group.name(),
                    unanswered.getMessage());
            var _ = startAgain(bundle);
            return;
        }
        synchronized (launching) {
            if (starting.containsKey(bundle)) processes.launch(group, rights, own, bundle);
        }
    }

    /** A process that has had its bundle ends by itself when the group ends. One that is still starting cannot know of that. */
    void heard(DirectoryChange change) {
        if (starting.isEmpty()) return;
        for (GroupRecord group : change.groups()) {
            if (!group.spec().detached()) continue;
            for (BundleReserved bundle : List.copyOf(starting.keySet())) {
                if (!bundle.bundle().group().equals(group.id())) continue;
                if (group.epoch() > bundle.epoch() || group.isRemoved()) cancel(bundle);
                else if (group.epoch() == bundle.epoch() && group.state() instanceof GroupRecord.Ready)
                    starting.remove(bundle);
            }
        }
    }

    private void cancel(BundleReserved bundle) {
        synchronized (launching) {
            starting.remove(bundle);
            processes.dismiss(bundle);
        }
    }

    @Override
    public void close() {
        starting.clear();
    }
}
