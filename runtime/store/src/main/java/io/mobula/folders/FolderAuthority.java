package io.mobula.folders;

import io.mobula.folders.proto.Change;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides the order of all changes of a folder. That is the program, and after its end the journal. */
interface FolderAuthority extends FolderSource {
    /**
     * @param unread the paths that have changed again before their bytes were read
     * @param refused the paths whose changes were not taken
     * @param conflict the message for the first change that was refused
     */
    record Outcome(long version, Set<String> unread, Set<String> refused, Optional<String> conflict) {}

    /** Returns when the changes are safe from the death of this node. The copy must have their bytes. */
    Outcome commit(List<Change> changes) throws IOException;
}
