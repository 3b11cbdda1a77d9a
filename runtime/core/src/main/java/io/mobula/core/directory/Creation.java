package io.mobula.core.directory;

import io.mobula.core.message.Opaque;

/**
 * The data from which the object of a living actor is created.
 *
 * @param factory the encoded factory
 * @param snapshotNumber number of the last snapshot; 0 if there is none
 * @param queued position in the queue for a node; valid only while the actor waits for one
 */
public record Creation(Opaque factory, long snapshotNumber, SavedSnapshot snapshot, long queued) {
    Creation saved(long number, SavedSnapshot state) {
        return new Creation(factory, number, state, queued);
    }

    Creation queuedAt(long place) {
        return new Creation(factory, snapshotNumber, snapshot, place);
    }
}
