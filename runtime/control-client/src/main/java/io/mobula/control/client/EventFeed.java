package io.mobula.control.client;

import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlEvent;
import io.mobula.core.control.PublishedState;
import io.mobula.core.id.ProcessId;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Distributes the events of the control log to the listeners in this process.
 *
 * <p>No events are queued for a listener: the feed stores the state that each has heard and sends what is missing. All listeners share one thread, so a slow one delays the others, but never
 * the log.
 */
public final class EventFeed implements AutoCloseable {
    private volatile Runnable cutOffListener = () -> {};
    private static final Logger LOG = LazyLogger.of(EventFeed.class);

    private final ExecutorService thread = Threads.executor("mobula-control-events");

    /** Used only on the feed's thread. */
    private final List<Listener> listeners = new ArrayList<>();

    private volatile PublishedState latest = PublishedState.NOTHING;

    private volatile boolean hasAllJobs;

    private static final class Listener {
        private final Consumer<ControlEvent> consumer;
        private PublishedState heard = PublishedState.NOTHING;

        Listener(Consumer<ControlEvent> consumer) {
            this.consumer = consumer;
        }

        void tell(PublishedState newer) {
            for (ControlEvent event : newer.eventsAfter(heard)) {
                try {
                    consumer.accept(event);
                } catch (RuntimeException e) {
                    LOG.error("A listener failed on {}. It still receives the next events.", event, e);
                }
            }
            heard = newer;
        }
    }

    public PublishedState latest() {
        return latest;
    }

    public ClusterView view() {
        return latest.view();
    }

    /** Whether the leader last said that it tells every node of every job (CTL-20). */
    public boolean hasAllJobs() {
        return hasAllJobs;
    }

    public void setHasAllJobs(boolean all) {
        hasAllJobs = all;
    }

    public boolean isDead(ProcessId process) {
        return latest.deaths().contains(process);
    }

    /** Publishes a newer state to all listeners. Call it with increasing states. */
    @SuppressWarnings("ReferenceEquality") // whether this very state is still the latest
    public synchronized void publish(PublishedState newer) {
        // A late death may be settled already, so a later state may have forgotten it.
        boolean hasLate = newer.deaths().lateCount() > latest.deaths().lateCount();
        latest = newer;
        run(() -> {
            if (hasLate || newer == latest) for (Listener listener : listeners) listener.tell(newer);
        });
    }

    /** Adds a listener. It gets the first {@link ControlEvent.EarlierDeaths} on the calling thread, before this returns, and all other events on the feed's thread. */
    public void subscribe(Consumer<ControlEvent> consumer) {
        var listener = new Listener(consumer);
        var begun = new CompletableFuture<Void>();
        PublishedState atStart;
        synchronized (this) { // so the listener gets exactly the states that are published after this one
            atStart = latest;
            run(() -> {
                begun.join();
                listeners.add(listener);
                listener.tell(atStart);
            });
        }
        try {
            listener.tell(atStart.beginning());
        } finally {
            begun.complete(null);
        }
    }

    /** Runs the work on the feed's thread, between two events. Does nothing after the feed was closed. */
    public void run(Runnable work) {
        try {
            thread.execute(work);
        } catch (RejectedExecutionException e) {
            LOG.debug("The control plane is closed; an event was dropped.");
        }
    }

    @Override
    public void close() {
        thread.shutdown();
    }

    public void onCutOff(Runnable listener) {
        cutOffListener = listener;
    }

    /** Tells the listener, on the feed's thread, that this node is cut off from its cluster. */
    public void cutOff() {
        run(cutOffListener);
    }
}
