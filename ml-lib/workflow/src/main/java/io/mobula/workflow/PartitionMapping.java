package io.mobula.workflow;

import io.mobula.run.partition.InputMapping;

/**
 * Chooses the partitions of an input that a step reads.
 *
 * {@snippet :
 * w.task("average").reads("daily", PartitionMapping.last(7)).produces(average).run(() -> average());
 * }
 *
 * <p>Without a mapping, a step by time reads the periods that make up its own, such as the 7 days of its week, or the one
 * period that contains its own. It fails if the input has no such periods. A step by name reads that name. Any other step reads all partitions.
 */
public final class PartitionMapping {
    private static final int MAX_WINDOW = 100_000;

    private final InputMapping stored;

    private PartitionMapping(InputMapping.Kind kind, int count) {
        this.stored = new InputMapping(kind, count);
    }

    /** All names, or all periods that have ended. */
    public static PartitionMapping all() {
        return new PartitionMapping(InputMapping.Kind.ALL, 0);
    }

    /**
     * This many periods, up to the last one that overlaps the step's own; fewer at the beginning of the input. A step
     * without a period reads the latest ones that have ended.
     */
    public static PartitionMapping last(int count) {
        return window(InputMapping.Kind.LAST, count);
    }

    /** This many periods before the step's own. With it a step can read earlier partitions of the asset that it produces. */
    public static PartitionMapping previous(int count) {
        return window(InputMapping.Kind.PREVIOUS, count);
    }

    private static PartitionMapping window(InputMapping.Kind kind, int count) {
        if (count < 1 || count > MAX_WINDOW)
            throw new IllegalArgumentException("A window of " + count + " partitions cannot be read: use 1 to 100,000");
        return new PartitionMapping(kind, count);
    }

    InputMapping stored() {
        return stored;
    }
}
