package io.mobula.process;

import io.mobula.core.directory.ActorRecord;
import io.mobula.core.id.ActorId;
import io.mobula.core.owner.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * This process's side of its calls to one actor: their order, the number of open calls, and the latest record from the
 * directory.
 */
public final class OutgoingCalls {
    /** The calls in one concurrency group. */
    public static final class Group {
        public final Shape shape;
        private final AtomicLong turns = new AtomicLong();
        final RefNumbers.Cursor numbers = new RefNumbers.Cursor();

        private Group(Shape shape) {
            this.shape = shape;
        }

        /**
         * The number of the next call. Draw it only when the call is certain to be submitted, because later calls wait
         * for it.
         */
        public long nextTurn() {
            return turns.incrementAndGet();
        }
    }

    public final ActorId actor;
    private final Shapes shapes;
    private final ConcurrentHashMap<String, Group> lanes = new ConcurrentHashMap<>(2);
    private final AtomicInteger open = new AtomicInteger();
    private final Set<Cell> openCells = ConcurrentHashMap.newKeySet();
    private volatile @Nullable ActorRecord latest;

    /** Actions to run at the actor's death. Null once the actor is dead or this process has ended. */
    private @Nullable List<Runnable> atDeath = new ArrayList<>(1);

    private Consumer<ActorRecord> listeners = _ -> {};

    OutgoingCalls(ActorId actor, Shapes shapes) {
        this.actor = actor;
        this.shapes = shapes;
    }

    public Group lane(String name) {
        Group known = lanes.get(name);
        return known != null ? known : lanes.computeIfAbsent(name, lane -> new Group(shapes.ofCalls(actor, lane)));
    }

    /** Counts one more open call. Returns false if the limit is reached. */
    public boolean enter(int limit) {
        if (open.incrementAndGet() <= limit) return true;
        open.decrementAndGet();
        return false;
    }

    public void leave() {
        open.decrementAndGet();
    }

    /** Notes an open call. Needed only for actors with concurrency groups. */
    public void opened(Cell call) {
        openCells.add(call);
    }

    public void ended(Cell call) {
        openCells.remove(call);
    }

    /** The calls noted by {@link #opened} that have not ended. */
    public List<Cell> open() {
        return List.copyOf(openCells);
    }

    /** The latest record from the directory; null if none has arrived. */
    public @Nullable ActorRecord latest() {
        return latest;
    }

    /**
     * Runs the action when the actor is dead, or at once if it already is. Also runs it when this process can no longer
     * learn of the death.
     */
    public void whenDead(Runnable action) {
        synchronized (this) {
            if (atDeath != null) {
                atDeath.add(action);
                return;
            }
        }
        action.run();
    }

    /** Tells the listener the latest record and all later ones, though not always in their order. It must not block. */
    public void whenChanged(Consumer<ActorRecord> listener) {
        synchronized (this) {
            listeners = listeners.andThen(listener);
        }
        ActorRecord known = latest;
        if (known != null) listener.accept(known);
    }

    void learn(ActorRecord record) {
        Consumer<ActorRecord> told;
        synchronized (this) {
            ActorRecord known = latest;
            if (known != null && known.version() >= record.version()) return;
            latest = record;
            told = listeners;
        }
        told.accept(record);
        if (record.isDead()) close();
    }

    void close() {
        List<Runnable> due;
        synchronized (this) {
            if (atDeath == null) return;
            due = atDeath;
            atDeath = null;
        }
        due.forEach(Runnable::run);
    }

    /** Whether the directory has reported the actor's death. */
    public boolean isDead() {
        ActorRecord known = latest;
        return known != null && known.isDead();
    }
}
