package io.mobula.serve.replica;

import io.mobula.serve.spi.KeyLoader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the objects of a limited number of keys. It loads an object for its first user, and makes room by closing the unused object whose last use began longest ago.
 *
 * <ul>
 *   <li>At most {@code max} objects exist, including those that are being loaded or closed, and at most one for a key.
 *   <li>An object is never closed while it has a user.
 *   <li>A load has its own thread, so it continues when its users give up. All users that wait for it get its result.
 * </ul>
 *
 * <p>Thread safety: all methods from any thread. This object's monitor guards all fields. No code of the user runs while it is held.
 */
final class KeySlots {
    private static final Logger LOG = LoggerFactory.getLogger(KeySlots.class);

    /** The object of one key, from the first request for it until it is closed. */
    static final class Slot {
        private final String key;
        private int users;

        /** The number of running checks. They delay the closing, but do not change which object is dropped. */
        private int visitors;

        /** Whether a load waits until the object is unused. New users wait meanwhile. */
        private boolean reserved;

        private boolean closing;

        /** Null until the load has succeeded. */
        private @Nullable Object object;

        private @Nullable Throwable failure;

        private Slot(String key) {
            this.key = key;
        }
    }

    /** The load has failed with this cause. */
    static final class NotLoaded extends Exception {
        private static final long serialVersionUID = 1L;

        private NotLoaded(Throwable cause) {
            super(cause);
        }
    }

    @FunctionalInterface
    interface Visitor {
        void visit(Object object) throws Exception;
    }

    private final int max;
    private final KeyLoader loader;
    private final Executor threads;

    /** The least recently used first. */
    private final LinkedHashMap<String, Slot> slots = new LinkedHashMap<>();

    /** The number of objects that exist or are being loaded. Slots that wait for room do not count. */
    private int taken;

    private boolean closed;

    KeySlots(int max, KeyLoader loader, Executor threads) {
        this.max = max;
        this.loader = loader;
        this.threads = threads;
    }

    /** Adds a user to the slot of a key, and starts its load if it is new. {@link #release} must follow. */
    synchronized Slot acquire(String key) throws InterruptedException {
        Slot slot = slots.get(key);
        for (; slot != null && (slot.reserved || slot.closing); slot = slots.get(key)) wait();
        if (slot == null) {
            var added = new Slot(key);
            threads.execute(() -> load(added));
            slot = added;
        }
        slots.putLast(key, slot);
        slot.users++;
        return slot;
    }

    /** Waits until the object of an acquired slot is loaded. */
    synchronized Object await(Slot slot) throws InterruptedException, NotLoaded {
        while (slot.object == null) {
            if (slot.failure != null) throw new NotLoaded(slot.failure);
            wait();
        }
        return slot.object;
    }

    synchronized void release(Slot slot) {
        if (--slot.users == 0) notifyAll();
    }

    private void load(Slot slot) {
        try {
            if (!makeRoom(slot)) return;
            Object object = loader.load(slot.key);
            synchronized (this) {
                slot.object = object;
                notifyAll();
                if (!closed) return;
            }
            close(slot);
        } catch (Throwable failure) { // also a lack of memory, which must not end the process
            synchronized (this) {
                slot.failure = failure;
                slots.remove(slot.key, slot);
                taken--;
                notifyAll();
            }
        }
    }

    /** Returns false if nobody needs the slot any longer. */
    private boolean makeRoom(Slot slot) {
        Slot dropped = null;
        synchronized (this) {
            Slot reserved = null;
            while (taken >= max && slot.users > 0) {
                boolean isFree = reserved != null && reserved.users == 0 && !reserved.closing;
                dropped = isFree ? reserved : oldest(0);
                if (dropped != null) break;
                // Busy keys would never be unused. So one of them gets no new users, until any object is unused.
                if (reserved == null) reserved = oldest(Integer.MAX_VALUE);
                if (reserved != null) reserved.reserved = true;
                waitThroughInterrupts();
            }
            if (reserved != null) {
                reserved.reserved = false;
                notifyAll();
            }
            if (dropped != null) dropped.closing = true;
            else if (taken < max) taken++;
            else {
                slots.remove(slot.key);
                return false;
            }
        }
        if (dropped != null) close(dropped);
        return true;
    }

    private @Nullable Slot oldest(int maxUsers) {
        for (Slot slot : slots.values())
            if (slot.object != null && !slot.reserved && !slot.closing && slot.users <= maxUsers) return slot;
        return null;
    }

    /** Each change that a load waits for is followed by a notification, so an interrupt means nothing here. */
    @SuppressWarnings("WaitNotInLoop") // the callers have the loops
    private void waitThroughInterrupts() {
        try {
            wait();
        } catch (InterruptedException e) {
            LOG.debug("A load that waits for room was interrupted");
        }
    }

    private void close(Slot slot) {
        synchronized (this) {
            while (slot.visitors > 0 && !closed) waitThroughInterrupts();
        }
        try {
            if (slot.object instanceof AutoCloseable closeable) closeable.close();
        } catch (Exception | Error e) {
            LOG.warn("The close method of the object of key {} failed", slot.key, e);
        }
        synchronized (this) {
            slots.remove(slot.key, slot);
            slot.object = null; // the next load may need its memory
            notifyAll();
        }
    }

    /** Visits the loaded objects one after another. This does not count as their last use. */
    void forEach(Visitor visitor) throws Exception {
        for (Slot slot : copy()) {
            Object object;
            synchronized (this) {
                if (slot.object == null || slot.closing) continue;
                object = slot.object;
                slot.visitors++;
            }
            try {
                visitor.visit(object);
            } finally {
                synchronized (this) {
                    if (--slot.visitors == 0 && slot.closing) notifyAll();
                }
            }
        }
    }

    private synchronized List<Slot> copy() {
        return List.copyOf(slots.values());
    }

    /** Closes all objects. No request may use one. An object that is still being loaded is closed when its load ends. */
    void closeAll() {
        List<Slot> loaded;
        synchronized (this) {
            closed = true;
            loaded = slots.values().stream()
                    .filter(slot -> slot.object != null && !slot.closing)
                    .toList();
            loaded.forEach(slot -> slot.closing = true);
        }
        loaded.forEach(this::close);
    }
}
