package io.mobula.workflow.file.expression;

import io.mobula.workflow.Partition;
import java.util.Map;

/** The names for the partition of a step. Only its running body knows them, so they are no results of the graph. */
public final class PartitionSources {
    public static final String NAME = "partition";

    /** A source differs from its name, because a map may call its item {@code partition}. */
    private static final String KEY = "step.partition";

    private static final String START = KEY + ".start";
    private static final String END = KEY + ".end";

    public static final Map<String, Checked> BY_NAME = Map.of(
            NAME,
            Checked.read(KEY, Shape.TEXT),
            NAME + ".start",
            Checked.read(START, Shape.TIME),
            NAME + ".end",
            Checked.read(END, Shape.TIME));

    private PartitionSources() {}

    public static boolean contains(String source) {
        return source.startsWith(KEY);
    }

    static boolean isKey(Expression expression) {
        return expression.equals(new Expression.Read(KEY));
    }

    /** Throws {@link IllegalArgumentException} if the step on this thread has no such value. */
    public static Object read(String source) {
        Partition own = Partition.find()
                .orElseThrow(() -> new IllegalArgumentException("the step reads \"partition\", but has none. Give"
                        + " \"partitions\" to an asset of the workflow, and refresh that asset"));
        if (source.equals(KEY)) return own.key();
        if (!own.isPeriod())
            throw new IllegalArgumentException("partition '" + own.key() + "' is a name, and has no start or end");
        return Times.value(source.equals(START) ? own.start() : own.end());
    }
}
