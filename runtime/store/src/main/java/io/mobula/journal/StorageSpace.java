package io.mobula.journal;

/**
 * The space for stored data, as the node that leads the journal sees it.
 *
 * @param diskIsNearlyFull whether the journal must refuse all changes but deletions
 * @param freeBytes the most that the nodes can store in addition to what they have
 */
public record StorageSpace(boolean diskIsNearlyFull, long freeBytes) {
    public static final StorageSpace UNLIMITED = new StorageSpace(false, Long.MAX_VALUE / 2);
}
