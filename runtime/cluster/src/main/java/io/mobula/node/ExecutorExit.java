package io.mobula.node;

import io.mobula.output.ExitCode;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Explains the exit of an executor from its exit code and last output, for error messages. Pure.
 *
 * @param lastLines the last printed lines that may {@linkplain #explains explain} the exit
 */
record ExecutorExit(int exitCode, List<String> lastLines) {
    /** A process that a signal ended exits with 128 plus the signal's number. */
    private static final int BY_SIGNAL = 128;

    private static final int SIGABRT = 6;
    private static final int SIGKILL = 9;
    private static final int SIGSEGV = 11;
    private static final int SIGTERM = 15;
    static final int BY_SIGTERM = BY_SIGNAL + SIGTERM;

    /** Matches lines such as {@code at a.B.c(B.java:7)} and {@code ... 12 more}. */
    private static final Pattern STACK_LINE =
            Pattern.compile("at \\S.*\\(.*\\)|\\.\\.\\. \\d+ (more|common frames omitted)");

    private static final int LINE_LENGTH = 200;
    private static final int LINES = 3;

    ExecutorExit {
        lastLines = List.copyOf(lastLines);
    }

    /**
     * Explains the exit for an error message.
     *
     * @param heapBytes the executor's heap limit
     */
    String describe(long heapBytes) {
        return exitCode == ExecutorRole.OVERDUE ? cause(heapBytes) : cause(heapBytes) + lastOutput();
    }

    /** Whether another process has ended the executor, so that the next one may well start. */
    boolean wasSignalled() {
        return exitCode == BY_SIGNAL + SIGKILL || exitCode == BY_SIGTERM;
    }

    ExitBlame.Reason why() {
        return switch (exitCode) {
            case 0 -> ExitBlame.Reason.NORMAL;
            case HeapMonitor.EXIT_CODE -> ExitBlame.Reason.OUT_OF_MEMORY;
            case ExecutorRole.OVERDUE -> ExitBlame.Reason.BODY_OVERDUE;
            default -> ExitBlame.Reason.CRASH;
        };
    }

    private String cause(long heapBytes) {
        return switch (exitCode) {
            case HeapMonitor.EXIT_CODE ->
                "its JVM ran out of memory with a heap of " + heapBytes / (1L << 20) + " MiB (executor.heap)";
            case ExecutorRole.OVERDUE -> "a task kept running long after it was interrupted, so its JVM was stopped";
            case BY_SIGNAL + SIGKILL -> "its JVM was killed (signal 9): by hand, or by the system for lack of memory";
            case BY_SIGNAL + SIGABRT, BY_SIGNAL + SIGSEGV ->
                "its JVM crashed (signal " + (exitCode - BY_SIGNAL) + "), most often in native code";
            default -> "its JVM ended with " + ExitCode.describe(exitCode);
        };
    }

    /** Whether a printed line may explain an end. The lines of a stack trace do not: the line above them says what was thrown. */
    static boolean explains(String line) {
        return !line.isBlank() && !STACK_LINE.matcher(line.strip()).matches();
    }

    private String lastOutput() {
        List<String> last = lastLines.stream()
                .map(line -> line.strip().replace('\t', ' '))
                .map(line -> line.length() > LINE_LENGTH ? line.substring(0, LINE_LENGTH) + "…" : line)
                .toList();
        if (last.isEmpty()) return "";
        return "; its last output: " + String.join(" / ", last.subList(Math.max(0, last.size() - LINES), last.size()));
    }
}
