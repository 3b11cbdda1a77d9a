package io.mobula.run.exec;

/** A body that was loaded from data. The code of its class is the same for all steps. */
public interface LoadedBody {
    /** The data that takes the place of its code. */
    Object recipe();

    /** Whether the body is a command with an image. */
    default boolean hasImage() {
        return false;
    }

    /** Whether the body has no effect before it starts a saved sweep or training run. Then {@code mobula preview} may call it. */
    default boolean onlyContinuesSavedWork() {
        return false;
    }
}
