package io.mobula.build;

import java.util.List;
import java.util.stream.Stream;

/**
 * The result of a check. Each text names a test and the reason.
 *
 * @param aborted the tests that have found something missing on this machine
 * @param disabled the tests that are for another system or another run
 */
record Outcome(int passed, List<String> failed, List<String> aborted, List<String> disabled) {
    static final Outcome PASSED = new Outcome(1, List.of(), List.of(), List.of());

    static Outcome failure(String reason) {
        return new Outcome(0, List.of(reason), List.of(), List.of());
    }

    /** Reads the lines of {@code io.mobula.runner.Reporter}. */
    static Outcome parse(List<String> lines) {
        return new Outcome(
                with("SUCCESSFUL", lines).size(),
                with("FAILED", lines),
                with("ABORTED", lines),
                with("DISABLED", lines));
    }

    private static List<String> with(String status, List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith(status + "\t"))
                .map(line -> line.substring(status.length() + 1))
                .toList();
    }

    /** For a machine that must have everything. */
    Outcome withAbortedAsFailed() {
        return new Outcome(
                passed, Stream.concat(failed.stream(), aborted.stream()).toList(), List.of(), disabled);
    }

    boolean hasFailed() {
        return !failed.isEmpty();
    }
}
