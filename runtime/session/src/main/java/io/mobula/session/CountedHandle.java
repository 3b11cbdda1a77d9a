package io.mobula.session;

import io.mobula.process.RefRegistry;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import org.jspecify.annotations.Nullable;

/**
 * A handle whose hold ends when its user has released it, and no work of the runtime uses it any more. The hold also ends
 * when the handle is garbage-collected.
 *
 * <p>Thread safety: any thread.
 */
public abstract sealed class CountedHandle implements RefRegistry.Handle permits CellRef, ActorHold {
    private static final AtomicIntegerFieldUpdater<CountedHandle> USES =
            AtomicIntegerFieldUpdater.newUpdater(CountedHandle.class, "uses");

    // Each method writes one of these fields before it reads the others, so the last of them ends the hold.
    private volatile RefRegistry.@Nullable Hold hold;
    private volatile boolean released;

    /** The unfinished tasks, calls, actors and answers that need this handle. */
    private volatile int uses;

    CountedHandle() {}

    @Override
    public final boolean holdUntilReleased(RefRegistry.Hold newHold) {
        hold = newHold;
        return !released || uses > 0;
    }

    /** False for a ref that came with a task, because the task's message protects it. */
    public final boolean hasHold() {
        return hold != null;
    }

    final boolean isReleased() {
        return released;
    }

    public void release() {
        released = true;
        if (uses == 0) endHold();
    }

    /** Delays the effect of {@link #release} until {@link #endUse}. */
    public final void addUse() {
        USES.incrementAndGet(this);
    }

    public final void endUse() {
        if (USES.decrementAndGet(this) == 0 && released) endHold();
    }

    private void endHold() {
        RefRegistry.Hold present = hold;
        if (present != null) present.run();
    }
}
