package io.mobula.run.view;

import io.mobula.run.log.RunEvent;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Shortens the failure of a command for a reader of its log. The stored exception repeats the end of the standard error,
 * because alerts and lists show it without the log. Confined to one thread.
 *
 * <p>Only this class knows the form of that exception's message, which is all that stored runs have (ADR 101).
 */
public final class CommandExits {
    private static final String CLASS = "java\\.io\\.IOException: ";
    private static final String ENDED = " ended with exit code ";
    private static final Pattern EXIT = Pattern.compile(CLASS + "(.+?" + ENDED + "\\d+\\.) ?");

    /** The text before the first line of a failed command's standard error. */
    private static final Pattern BEFORE_ERRORS = Pattern.compile("^(?:" + CLASS + ")?\\S+" + ENDED + "\\d+\\. ");

    /** The mark of a cut in the standard error, and the rest of a character that was cut. */
    private static final Pattern CUT = Pattern.compile("^…\\x{FFFD}*");

    private static final Pattern OWN_FRAME = Pattern.compile("\tat (?:[^(]*/)?io\\.mobula\\.workflow\\.");

    /** The output of each attempt that has not ended. The journal has a limited part of it. */
    private final Map<String, StringBuilder> outputs = new HashMap<>();

    /** The message of a command's {@code IOException}. */
    public static String message(String program, int exitCode, String lastErrors) {
        return (program + ENDED + exitCode + ". " + lastErrors).strip();
    }

    /** If the line begins a {@link #message} with errors, returns only those. Otherwise returns the line. */
    public static String withoutExit(String line) {
        return BEFORE_ERRORS.matcher(line).replaceFirst("");
    }

    /** Takes the next event of the run. If it reports a command's exit code, returns the text to show for it. */
    public Optional<String> read(RunEvent event) {
        switch (event) {
            case RunEvent.Printed printed ->
                outputs.computeIfAbsent(event.path(), _ -> new StringBuilder()).append(printed.text());
            case RunEvent.Succeeded _ -> outputs.remove(event.path());
            case RunEvent.Failed failed -> {
                StringBuilder output = outputs.remove(event.path());
                return shorten(failed.failure().thrown().stack(), output == null ? "" : output.toString());
            }
            default -> {}
        }
        return Optional.empty();
    }

    /** Keeps errors that a long log has lost, hints, and the frames of a user's code. */
    private static Optional<String> shorten(String stack, String output) {
        Matcher exit = EXIT.matcher(stack);
        if (!exit.lookingAt()) return Optional.empty();
        return Optional.of(exit.group(1)
                + stack.substring(exit.end())
                        .lines()
                        .dropWhile(line -> output.contains(CUT.matcher(line).replaceFirst("")))
                        .filter(line -> !OWN_FRAME.matcher(line).lookingAt())
                        .map(line -> "\n" + line)
                        .collect(Collectors.joining()));
    }
}
