package io.mobula.core.directory;

import io.mobula.core.message.DurableValue;
import io.mobula.core.message.Opaque;
import java.util.List;
import java.util.stream.Stream;

/** The snapshot of a restorable actor, as the directory keeps it. */
public sealed interface SavedSnapshot {
    static SavedSnapshot none() {
        return new Inline(Opaque.EMPTY);
    }

    /** The directory has the snapshot's bytes. */
    record Inline(Opaque bytes) implements SavedSnapshot {}

    /** The snapshot is a durable value, which the directory names until the next snapshot or the actor's end (SNAP-8). */
    record InFile(DurableValue file) implements SavedSnapshot {}

    /** The snapshot of an actor whose saved maps have files, which the directory names in the same way (MAP-2). */
    record WithMaps(SavedSnapshot state, List<DurableValue> mapFiles) implements SavedSnapshot {}

    default SavedSnapshot with(List<DurableValue> mapFiles) {
        return mapFiles.isEmpty() ? this : new WithMaps(this, List.copyOf(mapFiles));
    }

    /** The room that the snapshot's bytes take in the directory. */
    default int inlineBytes() {
        return switch (this) {
            case Inline inline -> inline.bytes.bytes().length;
            case InFile _ -> 0;
            case WithMaps with -> with.state.inlineBytes();
        };
    }

    /** All durable values that the snapshot needs. */
    default List<DurableValue> files() {
        return switch (this) {
            case Inline _ -> List.of();
            case InFile in -> List.of(in.file);
            case WithMaps with ->
                Stream.concat(with.state.files().stream(), with.mapFiles.stream())
                        .toList();
        };
    }
}
