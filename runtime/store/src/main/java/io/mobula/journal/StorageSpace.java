package io.mobula.journal;

/**
 * The space for stored data, as the node that leads the journal sees it.
 *
 * @param diskIsNearlyFull whether the journal must refuse all changes but deletions
 * @param capacityBytes the most that the settings let all projects store together
 * @param freeBytes the most that the disks can take in addition to what is stored
 */
public record StorageSpace(boolean diskIsNearlyFull, long capacityBytes, long freeBytes) {
    public static final StorageSpace UNLIMITED = new StorageSpace(false, Long.MAX_VALUE, Long.MAX_VALUE);

    /** The size of the storage that projects share, while they store this much together. */
    long totalBytes(long storedBytes) {
        return storedBytes + Math.min(capacityBytes - storedBytes, freeBytes);
    }
}
