package io.mobula.core.directory;

import io.mobula.core.message.DurableValue;
import io.mobula.core.message.Opaque;

/** The snapshot of a restorable actor, as the directory keeps it. */
public sealed interface SavedSnapshot {
    static SavedSnapshot none() {
        return new Inline(Opaque.EMPTY);
    }

    /** The directory has the snapshot's bytes. */
    record Inline(Opaque bytes) implements SavedSnapshot {}

    /** The snapshot is a durable value, which the directory names until the next snapshot or the actor's end (SNAP-8). */
    record InFile(DurableValue file) implements SavedSnapshot {
        public static final int SINCE_PROTOCOL = 6;
    }

    /** The room that the snapshot's bytes take in the directory. */
    default int inlineBytes() {
        return this instanceof Inline(Opaque inline) ? inline.bytes().length : 0;
    }
}
