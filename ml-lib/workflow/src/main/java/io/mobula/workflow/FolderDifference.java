package io.mobula.workflow;

import java.util.Optional;

/**
 * A path at which two {@linkplain FolderSnapshot snapshots} differ.
 *
 * @param before empty if the file was added
 * @param after empty if the file was removed
 */
public record FolderDifference(String path, Optional<FolderFile> before, Optional<FolderFile> after) {
    public enum Kind {
        ADDED,
        CHANGED,
        REMOVED
    }

    public Kind kind() {
        if (before.isEmpty()) return Kind.ADDED;
        return after.isEmpty() ? Kind.REMOVED : Kind.CHANGED;
    }
}
