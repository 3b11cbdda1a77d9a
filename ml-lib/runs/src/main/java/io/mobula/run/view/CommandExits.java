package io.mobula.run.view;

import io.mobula.run.log.CommandExit;
import io.mobula.run.log.Failure;
import io.mobula.run.log.RunEvent;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Shortens the failure of a command for a reader of its log. The stored exception repeats the end of the standard error,
 * because alerts and lists show it without the log. Confined to one thread.
 */
public final class CommandExits {
    private static final String CLASS = IOException.class.getName() + ": ";

    /** The mark of a cut in the standard error, and the rest of a character that was cut. */
    private static final Pattern CUT = Pattern.compile("^…\\x{FFFD}*");

    private static final Pattern OWN_FRAME = Pattern.compile("\tat (?:[^(]*/)?io\\.mobula\\.workflow\\.");

    /** The output of each attempt that has not ended. The journal has a limited part of it. */
    private final Map<String, StringBuilder> outputs = new HashMap<>();

    /** If the line has the failure's exit code and then errors, returns only those. Otherwise returns the line. */
    public static String withoutExit(String line, Failure failure) {
        return failure.thrown()
                .exit()
                .flatMap(exit -> after(exit, line))
                .filter(errors -> !errors.isEmpty())
                .orElse(line);
    }

    /** The rest of a text that begins with the exit's sentence, with or without the class of its exception. */
    private static Optional<String> after(CommandExit exit, String text) {
        int start = text.startsWith(CLASS) ? CLASS.length() : 0;
        if (!text.startsWith(exit.sentence(), start)) return Optional.empty();
        int end = start + exit.sentence().length();
        return Optional.of(text.substring(text.startsWith(" ", end) ? end + 1 : end));
    }

    /** Takes the next event of the run. If it reports a command's exit code, returns the text to show for it. */
    public Optional<String> read(RunEvent event) {
        switch (event) {
            case RunEvent.Printed printed ->
                outputs.computeIfAbsent(event.path(), _ -> new StringBuilder()).append(printed.text());
            case RunEvent.Succeeded _ -> outputs.remove(event.path());
            case RunEvent.Failed failed -> {
                StringBuilder output = outputs.remove(event.path());
                Failure.Thrown thrown = failed.failure().thrown();
                return thrown.exit()
                        .flatMap(exit -> after(exit, thrown.stack())
                                .map(rest -> exit.sentence() + shorten(rest, output == null ? "" : output.toString())));
            }
            default -> {}
        }
        return Optional.empty();
    }

    /** Keeps errors that a long log has lost, hints, and the frames of a user's code. */
    private static String shorten(String stack, String output) {
        return stack.lines()
                .dropWhile(line -> output.contains(CUT.matcher(line).replaceFirst("")))
                .filter(line -> !OWN_FRAME.matcher(line).lookingAt())
                .map(line -> "\n" + line)
                .collect(Collectors.joining());
    }
}
