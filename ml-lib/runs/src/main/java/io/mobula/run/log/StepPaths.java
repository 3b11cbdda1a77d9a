package io.mobula.run.log;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.PrintableText;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The grammar of the paths that name steps within a run.
 *
 * <p>{@code fit[2]/train#3} is the third step called {@code train} in item 2 of {@code fit}. {@code b~2} is the second
 * attempt of block {@code b}, and {@code b!timeout} is an entry that Mobula keeps for it.
 */
public final class StepPaths {
    private static final String RESERVED = "/[]#~!";
    /** The characters that follow the path of a step in the paths of its parts. */
    static final String SEPARATORS = "/[~!";

    private static final int MOST_NAME_CHARS = 200;

    private StepPaths() {}

    /** Returns the name, or throws {@link IllegalArgumentException} if it cannot be part of a path. */
    @CanIgnoreReturnValue
    public static String checkName(String name) {
        String printable = PrintableText.of(name.substring(0, Math.min(name.length(), MOST_NAME_CHARS)));
        if (name.isBlank() || !printable.equals(name) || name.chars().anyMatch(c -> RESERVED.indexOf(c) >= 0))
            throw new IllegalArgumentException(
                    "'%s' cannot be a name in a workflow: use 1 to %d printable characters, and none of %s"
                            .formatted(printable, MOST_NAME_CHARS, RESERVED));
        return name;
    }

    public static String child(String scope, String name) {
        return scope.isEmpty() ? name : scope + "/" + name;
    }

    /** The path of an entry that Mobula keeps for a whole scope, such as {@code b/!code}. */
    public static String entry(String scope, String name) {
        return child(scope, "!" + name);
    }

    /** The name and number of the step in this scope that contains the path: {@code b#2} for {@code b#2[7]/load}. */
    public static String childName(String scope, String path) {
        int start = scope.isEmpty() ? 0 : scope.length() + 1;
        int end = start;
        while (end < path.length() && SEPARATORS.indexOf(path.charAt(end)) < 0) end++;
        return path.substring(start, end);
    }

    public static String item(String path, long index) {
        return path + "[" + index + "]";
    }

    public static String undo(String path) {
        return path + "!undo";
    }

    /** The task that tests the condition of a step. */
    public static String condition(String path) {
        return path + "!when";
    }

    public static boolean isCondition(String path) {
        return path.endsWith(condition(""));
    }

    /** Whether the step only tests a condition or waits between two attempts or rounds. */
    public static boolean isConditionOrPause(String path) {
        return isCondition(path) || path.endsWith(pause(""));
    }

    /** The pause before this round of a loop. */
    public static String pause(String round) {
        return entry(round, "pause");
    }

    /** The loop whose {@link #pause} this is; empty for other paths. */
    public static Optional<String> pausedLoop(String path) {
        return path.endsWith(pause("]")) ? Optional.of(path.substring(0, path.lastIndexOf('['))) : Optional.empty();
    }

    /** The pause that follows this failed attempt of a block. */
    public static String retryPause(String attempt) {
        return attempt + "!pause";
    }

    public static boolean isRetryPause(String path) {
        return path.endsWith(retryPause("")) && pausedLoop(path).isEmpty();
    }

    /** The entry that a loop writes before its first round. */
    public static String firstValue(String loop) {
        return loop + "!first";
    }

    /** Whether the path is that of the time limit of its {@link #owner}. */
    public static boolean isLimit(String path) {
        return path.endsWith("!timeout") || path.endsWith("!deadline");
    }

    /** The entry that describes the payload for which a step waits. */
    public static String signalType(String path) {
        return path + "!type";
    }

    /** The entry with the question that a step asks the sender of its signal. */
    public static String signalQuestion(String path) {
        return path + "!question";
    }

    /** The marker path which, among the causes of a failure, says that the tasks of this scope were undone. */
    public static String undone(String scope) {
        return scope + "!undone";
    }

    /** The step that an entry of Mobula belongs to: {@code b} for {@code b!timeout}. */
    public static String owner(String path) {
        return path.substring(0, path.lastIndexOf('!'));
    }

    /** Whether the path is {@code outer} or a part of it. Everything is within the empty path. */
    public static boolean isWithin(String path, String outer) {
        return path.startsWith(outer)
                && (outer.isEmpty()
                        || path.length() == outer.length()
                        || SEPARATORS.indexOf(path.charAt(outer.length())) >= 0);
    }

    /** Whether the path is within a step that a user has named, with or without its numbers. */
    public static boolean selects(String step, String path) {
        return isWithin(path, step) || isWithin(label(path), step);
    }

    /** The nearest of these paths that contains the step; empty if none does. */
    public static String parent(String path, Set<String> paths) {
        String outer = path.substring(0, Math.max(0, Math.max(path.lastIndexOf('/'), path.lastIndexOf('!'))));
        return outer.isEmpty() || paths.contains(outer) ? outer : parent(outer, paths);
    }

    /** The part of the path that follows its {@link #parent}. */
    public static String title(String path, Set<String> paths) {
        String parent = parent(path, paths);
        return path.substring(parent.isEmpty() ? 0 : parent.length() + 1);
    }

    /** All paths within which this one is: {@code fit}, {@code fit[2]} and {@code fit[2]/train} for the last. */
    public static List<String> withOuterSteps(String path) {
        return IntStream.rangeClosed(1, path.length())
                .filter(end -> end == path.length() || SEPARATORS.indexOf(path.charAt(end)) >= 0)
                .mapToObj(end -> path.substring(0, end))
                .toList();
    }

    /** The path that the step has in the first attempts of the blocks around it. */
    public static String inFirstAttempt(String path) {
        return path.replaceAll("~\\d+", "");
    }

    /** The path without the numbers of items, uses and attempts: {@code fit/train}. */
    public static String label(String path) {
        var label = new StringBuilder(path.length());
        boolean inNumber = false;
        for (int i = 0; i < path.length(); i++) {
            char c = path.charAt(i);
            if (RESERVED.indexOf(c) >= 0) inNumber = c != '/' && c != '!';
            if (!inNumber) label.append(c);
        }
        return label.toString();
    }
}
