package io.mobula.core.directory;

import java.util.List;

/**
 * The latest states of all actors and groups that have changed since a certain version.
 *
 * @param since a process may apply the change if it knows this version or a later one; 0 for every process
 * @param version the version that the process knows after applying the change
 */
public record DirectoryChange(long since, long version, List<ActorRecord> actors, List<GroupRecord> groups) {
    public DirectoryChange {
        actors = List.copyOf(actors);
        groups = List.copyOf(groups);
    }

    /** The change that leaves a process at this version. */
    public static DirectoryChange none(long version) {
        return new DirectoryChange(version, version, List.of(), List.of());
    }

    /** An estimate of the encoded size. */
    public long bytes() {
        return actors.stream().mapToLong(RecordSize::of).sum()
                + groups.stream().mapToLong(RecordSize::of).sum();
    }

    /** A change that every process may apply. */
    public DirectoryChange(long version, List<ActorRecord> actors, List<GroupRecord> groups) {
        this(0, version, actors, groups);
    }
}
