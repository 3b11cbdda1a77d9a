package io.mobula.session;

import io.mobula.process.RefRegistry;
import org.jspecify.annotations.Nullable;

/**
 * A handle whose hold ends when its user has released it, and no work of the runtime uses it any more. The hold also ends
 * when the handle is garbage-collected.
 *
 * <p>Thread safety: any thread.
 */
public abstract sealed class CountedHandle implements RefRegistry.Handle permits CellRef, ActorHold {
    private RefRegistry.@Nullable Hold hold;
    private volatile boolean released;

    /** The unfinished tasks, calls, actors and answers that need this handle. */
    private int uses;

    CountedHandle() {}

    @Override
    public final synchronized boolean holdUntilReleased(RefRegistry.Hold newHold) {
        hold = newHold;
        return !released || uses > 0;
    }

    /** False for a ref that came with a task, because the task's message protects it. */
    public final synchronized boolean hasHold() {
        return hold != null;
    }

    final boolean isReleased() {
        return released;
    }

    public void release() {
        released = true;
        changeUses(0);
    }

    /** Delays the effect of {@link #release} until {@link #endUse}. */
    public final void addUse() {
        changeUses(1);
    }

    public final void endUse() {
        changeUses(-1);
    }

    private void changeUses(int change) {
        RefRegistry.Hold unused;
        synchronized (this) {
            uses += change;
            unused = released && uses == 0 ? hold : null;
        }
        if (unused != null) unused.run();
    }
}
