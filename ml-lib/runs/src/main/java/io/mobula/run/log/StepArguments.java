package io.mobula.run.log;

import io.mobula.run.record.Field;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;

/**
 * The digests of the data with which a task has begun. A replay gives a recorded result only to a task with equal ones.
 *
 * @param recipe the digest of the code that comes with the data: a command in a graph, or the overriding methods of
 *     captured objects; 0 if there is none
 * @param order the digest of the orders of the sets and maps in the values; 0 if none has an order by chance
 * @param values a digest for each captured value and each result that the body reads, in the order of the captures
 * @param reached stands for the recipe if that holds a project: it has only the part that the task reaches. Otherwise 0
 */
public record StepArguments(
        @Field(1) long recipe,
        @Field(2) long order,
        @Field(3) List<Long> values,
        @Field(4) long reached) {
    /** A value of {@link #reached} with which a task accepts any recorded recipe. */
    public static final long NOT_COMPARED = -1;

    public StepArguments(long recipe, long order, List<Long> values) {
        this(recipe, order, values, 0);
    }

    public StepArguments {
        values = List.copyOf(values);
    }

    /** Digests as the text of a step's detail. */
    public static String toText(List<Long> digests) {
        var text = new StringJoiner(",");
        for (long digest : digests) text.add(toText(digest));
        return text.toString();
    }

    /** Equals {@link Long#toUnsignedString(long, int)}, which is slow for half of all numbers. */
    private static String toText(long digest) {
        int radix = Character.MAX_RADIX;
        if (digest >= 0) return Long.toString(digest, radix);
        return Long.toString(Long.divideUnsigned(digest, radix), radix)
                + Character.forDigit((int) Long.remainderUnsigned(digest, radix), radix);
    }

    public static List<Long> parseDigests(String text) {
        return Arrays.stream(text.split(",", 0))
                .map(part -> Long.parseUnsignedLong(part, Character.MAX_RADIX))
                .toList();
    }
}
