package io.mobula.run.progress;

import java.util.List;

/** Turns a running sweep or training run into entries of its progress log. Called on the recorder's thread. */
public interface ProgressSource<E> {
    /** The name that the user has given the run. */
    String name();

    /** Creates an empty model for these entries. */
    ProgressModel<E> newModel();

    /** The entries for all changes since the last call. */
    List<E> changes();
}
