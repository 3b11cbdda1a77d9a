package io.mobula.report;

/** A number with its noun, such as {@code 1 node} or {@code 3 nodes}. */
public final class Counts {
    private Counts() {}

    public static String of(long count, String noun) {
        return of(count, noun, noun + "s");
    }

    public static String of(long count, String one, String several) {
        return count + " " + (count == 1 ? one : several);
    }
}
