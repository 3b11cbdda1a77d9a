package io.mobula.process;

import io.mobula.core.control.ControlEvent;
import io.mobula.core.directory.ClusterInfo;
import io.mobula.core.directory.Directory;
import io.mobula.core.directory.DirectoryDecisions;
import io.mobula.core.directory.DirectoryDecisions.Decisions;
import io.mobula.core.directory.DirectoryEntry;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.directory.InfeasibleTimeouts;
import io.mobula.core.directory.SingleNodeCluster;
import io.mobula.core.message.JobShare;
import io.mobula.system.LazyLogger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * The directory of actors and groups of an embedded node. It uses the same state and decisions as a cluster's, but in
 * memory.
 *
 * <p>Delivery: each change once and in order, on a thread that made a request. A change caused by a listener is
 * delivered after that listener has returned. A demand that does not fit fails at once, because no other node can join.
 *
 * <p>Thread safety: any thread. Listeners are called one at a time, without a lock.
 */
public final class LocalDirectory implements DirectoryClient {
    private static final Logger LOG = LazyLogger.of(LocalDirectory.class);

    private final ClusterInfo cluster;
    private final InfeasibleTimeouts grace = new InfeasibleTimeouts(0);

    /** Guarded by this, like all fields below. */
    private Directory directory = Directory.EMPTY;

    private final List<Consumer<ControlEvent>> listeners = new ArrayList<>();
    private final ArrayDeque<Runnable> news = new ArrayDeque<>();
    private boolean telling;

    /**
     * @param node this process, with its resources for actors and groups
     * @param jobShare quota and weight of its only job
     */
    public LocalDirectory(ClusterInfo.Site node, JobShare jobShare) {
        this.cluster = new SingleNodeCluster(node, jobShare);
    }

    /** Adds a listener. It first receives the present state, if there is any. */
    public void subscribe(Consumer<ControlEvent> listener) {
        synchronized (this) {
            listeners.add(listener);
            directory
                    .view()
                    .since(0, Long.MAX_VALUE)
                    .ifPresent(change -> news.add(() -> tell(listener, new ControlEvent.Directed(change))));
        }
        tellNews();
    }

    @Override
    public CompletionStage<DirectoryReply> ask(DirectoryRequest request) {
        DirectoryReply reply;
        synchronized (this) {
            long before = directory.view().version();
            Directory.Applied applied = directory.apply(new DirectoryEntry.Asked(request), cluster);
            directory = applied.directory();
            decide();
            reply = directory.latest(applied.reply().orElseThrow());
            directory.view().since(before, Long.MAX_VALUE).ifPresent(change -> {
                var event = new ControlEvent.Directed(change);
                for (Consumer<ControlEvent> listener : listeners) news.add(() -> tell(listener, event));
            });
        }
        tellNews();
        return CompletableFuture.completedFuture(reply);
    }

    private void decide() {
        while (true) {
            Decisions decisions = DirectoryDecisions.decide(directory, cluster);
            var entries = new ArrayList<>(decisions.entries());
            entries.addAll(grace.expired(decisions.infeasible(), 0));
            if (entries.isEmpty()) return;
            for (DirectoryEntry entry : entries)
                directory = directory.apply(entry, cluster).directory();
        }
    }

    private void tellNews() {
        while (true) {
            Runnable next;
            synchronized (this) {
                if (telling || news.isEmpty()) return;
                telling = true;
                next = news.remove();
            }
            try {
                next.run();
            } finally {
                synchronized (this) {
                    telling = false;
                }
            }
        }
    }

    private static void tell(Consumer<ControlEvent> listener, ControlEvent event) {
        try {
            listener.accept(event);
        } catch (RuntimeException e) {
            LOG.error("A listener failed on {}. It will still receive later events.", event, e);
        }
    }
}
