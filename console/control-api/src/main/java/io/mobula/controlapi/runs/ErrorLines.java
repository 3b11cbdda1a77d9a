package io.mobula.controlapi.runs;

import io.mobula.run.log.Failure;
import io.mobula.run.log.ShortText;
import io.mobula.run.view.CommandExits;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the line of an error that a list shows. Programs print their progress first, and the cause of their end last. */
final class ErrorLines {
    private static final int MAX_CHARS = 300;
    private static final Pattern STEP = Pattern.compile("step .+?: ");

    private ErrorLines() {}

    /** The last line of a failure's message. For a command, only its own output. */
    static String last(String message, Failure failure) {
        return CommandExits.withoutExit(last(message), failure);
    }

    /** The last line that is not indented, as the frames of a stack are. */
    static String last(String message) {
        List<String> lines = message.lines()
                .filter(line -> !line.isBlank() && !Character.isWhitespace(line.charAt(0)))
                .toList();
        return lines.isEmpty() ? message.strip() : lines.getLast().strip();
    }

    /** The last line of a failed run's note, after the step that the note begins with. */
    static String ofRun(String note) {
        Matcher step = STEP.matcher(note);
        int start = step.lookingAt() ? step.end() : 0;
        return note.substring(0, start) + last(note.substring(start));
    }

    /** Like {@link #ofRun(String)}, without the class of Mobula's own exception and a command's exit code. */
    static String ofRun(Failure failure) {
        String line = last(abridge(OwnFailures.message(failure)), failure);
        return new Failure(failure.step(), failure.reason(), line).describe();
    }

    /** Shortens a long message to its beginning and its last line. */
    static String abridge(String message) {
        if (message.length() <= MAX_CHARS) return message;
        String first = message.lines().findFirst().orElseThrow();
        String last = last(message);
        boolean hasLostItsEnd = message.endsWith("…");
        if (hasLostItsEnd || first.strip().equals(last)) return ShortText.of(first, MAX_CHARS);
        return ShortText.of(first, MAX_CHARS) + "\n…\n" + ShortText.of(last, MAX_CHARS);
    }
}
