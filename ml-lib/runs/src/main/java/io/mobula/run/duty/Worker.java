package io.mobula.run.duty;

import io.mobula.api.error.ObjectStoreFullException;

/** Looks after one item of a {@link Duty}. It may keep a cache, but is replaced by a new one without warning. */
@FunctionalInterface
public interface Worker {
    /**
     * Reads the item, and does what is due. Called at the start, when the item's stream has changed, and as the
     * previous call has asked; some seconds after an exception; and sometimes without a reason. Calls for one item do
     * not overlap, and may block. The item may have been deleted.
     */
    Wake work();

    /** The text that a duty stores while it cannot start a run. It has no changing figures, because each change would be a write. */
    static String describe(RuntimeException obstacle) {
        return obstacle instanceof ObjectStoreFullException
                ? "The project has no room for a new run. Delete runs, or raise its quota or weight with `mobula project set`"
                : String.valueOf(obstacle.getMessage());
    }
}
