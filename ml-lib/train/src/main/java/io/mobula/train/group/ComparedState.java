package io.mobula.train.group;

/**
 * A checkpoint that a rank reports with a checksum of its contents. If only the checkpoint of rank 0 is kept, the run
 * fails when another rank's differs.
 */
public record ComparedState(Object value, long checksum) {
    /** The cause and the remedy, without the last full stop. */
    public static String loss(int rank) {
        return ("rank %d has reported another checkpoint than rank 0, but only that of rank 0 is kept. If that one is"
                        + " enough, report no checkpoint on the other ranks. Otherwise gather all parts on rank 0")
                .formatted(rank);
    }
}
