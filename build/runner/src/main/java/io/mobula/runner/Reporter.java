package io.mobula.runner;

import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Collects the results of one class, and prints the time and the stack trace of each test. */
final class Reporter implements TestExecutionListener {
    private final PrintStream log = System.out; // Tests may replace the stream.
    private final Map<TestIdentifier, Long> startNanos = new ConcurrentHashMap<>();
    private final Queue<String> lines = new ConcurrentLinkedQueue<>();

    /** Each line has SUCCESSFUL, FAILED, ABORTED or DISABLED, then a tab, the test and the reason. */
    List<String> lines() {
        return List.copyOf(lines);
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        startNanos.put(test, System.nanoTime());
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        log.println("DISABLED " + test.getLegacyReportingName() + ": " + reason);
        add("DISABLED", test, reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        double seconds = (System.nanoTime() - startNanos.remove(test)) / 1e9;
        if (!test.isTest() && result.getStatus() == TestExecutionResult.Status.SUCCESSFUL) return;
        log.printf(Locale.ROOT, "%s %.1f s %s%n", result.getStatus(), seconds, test.getLegacyReportingName());
        result.getThrowable().ifPresent(thrown -> thrown.printStackTrace(log));
        add(
                result.getStatus().name(),
                test,
                result.getThrowable().map(Throwable::toString).orElse("passed"));
    }

    private void add(String status, TestIdentifier test, String reason) {
        lines.add(status + "\t" + (test.getLegacyReportingName() + ": " + reason).replaceAll("\\s+", " "));
    }
}
