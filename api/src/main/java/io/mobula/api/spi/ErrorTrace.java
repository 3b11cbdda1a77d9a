package io.mobula.api.spi;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * An exception as the dashboard and the lists of tasks show it. Its texts are short, and secrets are masked.
 *
 * @param summary the class and the beginning of the message, on one line
 * @param type the class, and that of the innermost cause
 * @param place the innermost line of the user's own code, such as {@code clean.py:12}; empty if it is unknown
 * @param traceback without Mobula's frames; empty if there is none
 */
public record ErrorTrace(String summary, String type, String place, String traceback) {
    private static final int MAX_SUMMARY_CHARS = 500;
    private static final int MAX_TRACEBACK_CHARS = 4_000;

    /** Causes may form a cycle. */
    private static final int MAX_CAUSES = 20;

    /** An exception that stands for one of another language, so that its own class and frames say nothing. */
    public interface Foreign {
        ErrorTrace trace();
    }

    /** A failure that no code has thrown, such as a lost process. */
    public static ErrorTrace ofText(String summary) {
        return new ErrorTrace(summary, "", "", "");
    }

    /** Masks and shortens the texts. */
    public static ErrorTrace of(String summary, String type, String place, String traceback) {
        return new ErrorTrace(
                oneLine(summary),
                type,
                place,
                withoutMiddle(SecretMask.ofProcess().apply(traceback)));
    }

    public static ErrorTrace of(Throwable error) {
        if (error instanceof Foreign foreign) return foreign.trace();
        var traceback = new StringBuilder();
        var frames = new ArrayList<StackTraceElement[]>();
        Throwable root = error;
        for (Throwable next = error; next != null && frames.size() < MAX_CAUSES; next = next.getCause()) {
            root = next;
            frames.add(Stacks.trim(next.getStackTrace()));
            traceback.append(frames.size() == 1 ? "" : "\nCaused by: ").append(classAndMessage(next));
            for (StackTraceElement frame : frames.getLast())
                traceback.append("\n\tat ").append(frame);
        }
        String own = oneLine(classAndMessage(error));
        String innermost = oneLine(classAndMessage(root));
        String type = error.getClass().getName();
        return new ErrorTrace(
                own.contains(innermost) ? own : own + "; caused by " + innermost,
                frames.size() == 1 ? type : type + " " + root.getClass().getName(),
                place(frames),
                withoutMiddle(SecretMask.ofProcess().apply(traceback.toString())));
    }

    /** The outermost frame is the body. The user's other classes have the same first two parts in their package. */
    private static String place(List<StackTraceElement[]> causes) {
        StackTraceElement[] own = causes.getFirst();
        if (own.length == 0) return "";
        String owner = owner(own[own.length - 1]);
        for (StackTraceElement[] frames : causes.reversed())
            for (StackTraceElement frame : frames)
                if (frame.getLineNumber() > 0
                        && frame.getFileName() != null
                        && owner(frame).equals(owner)) return frame.getFileName() + ":" + frame.getLineNumber();
        return "";
    }

    private static String owner(StackTraceElement frame) {
        List<String> parts = List.of(frame.getClassName().split("\\.", -1));
        return String.join(".", parts.subList(0, Math.min(2, parts.size() - 1)));
    }

    private static String classAndMessage(Throwable error) {
        String message;
        try {
            message = Objects.requireNonNullElse(error.getMessage(), "").strip();
        } catch (RuntimeException | StackOverflowError ofItsOwnCode) {
            message = "";
        }
        return error.getClass().getName() + (message.isEmpty() ? "" : ": " + message);
    }

    private static String oneLine(String text) {
        String masked = SecretMask.ofProcess().apply(text);
        return masked.substring(0, Math.min(masked.length(), MAX_SUMMARY_CHARS))
                .strip()
                .replaceAll("\\s+", " ");
    }

    /** Java names the failed line at the beginning of a traceback, and Python at its end. */
    private static String withoutMiddle(String traceback) {
        if (traceback.length() <= MAX_TRACEBACK_CHARS) return traceback;
        int half = MAX_TRACEBACK_CHARS / 2;
        return traceback.substring(0, half) + "\n…\n" + traceback.substring(traceback.length() - half);
    }
}
