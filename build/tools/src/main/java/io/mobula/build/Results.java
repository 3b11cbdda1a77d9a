package io.mobula.build;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Prints the result of each check as it ends, and notes those that have passed. Thread-safe. */
final class Results {
    private static final int MAX_REASON_CHARS = 300;
    private static final int MAX_LOG_LINES = 120;
    private static final Pattern FRAME_OF_OTHERS =
            Pattern.compile("\\s+at (org\\.junit|java\\.base|io\\.mobula\\.runner).*");

    /** From this line on, Maven advises commands that do not work in this project. */
    private static final String ADVICE_OF_MAVEN = "[ERROR] Run 'mvn ";

    /** The result of a test for which the machine lacks a program. */
    enum Missing {
        SKIPS,
        FAILS
    }

    private final Path folder;
    private final int total;
    private final Missing missing;
    private final PrintStream out;
    private final Map<String, Stopwatch> running = new HashMap<>();
    private final Map<Check, Outcome> ended = new LinkedHashMap<>();
    private boolean hasSummary;

    /** @param folder gets a log for each check, and the {@link #passedIn list of those that have passed} */
    Results(Path folder, int total, Missing missing, PrintStream out) {
        this.folder = folder;
        this.total = total;
        this.missing = missing;
        this.out = out;
    }

    /** A file of {@link Times}. */
    static Path passedIn(Path folder) {
        return folder.resolve("passed.tsv");
    }

    /** Returns the check's empty log. */
    synchronized Path begin(Check check) {
        running.put(check.name(), new Stopwatch());
        if (!check.parts().isEmpty()) out.printf("%24s  %s%n", "begins", check.name());
        try {
            Files.createDirectories(folder);
            return Files.write(log(check), new byte[0]);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    synchronized void end(Check check, Outcome reported) {
        Outcome outcome = missing == Missing.FAILS ? reported.withAbortedAsFailed() : reported;
        if (!check.parts().isEmpty()
                && outcome.passed() == 0
                && !outcome.hasFailed()
                && outcome.aborted().isEmpty())
            outcome = Outcome.failure("None of its slow tests has run. " + String.join(" ", outcome.disabled()));
        Stopwatch time = running.remove(check.name());
        ended.put(check, outcome);
        String word = outcome.hasFailed() ? "FAIL" : outcome.passed() == 0 ? "skip" : "ok";
        out.printf("%9s %-4s %9s  %s%n", ended.size() + "/" + total, word, time, check.name());
        try {
            if (outcome.hasFailed()) printLog(check, outcome);
            else if (outcome.passed() > 0 && outcome.aborted().isEmpty()) notePassed(check, time.elapsed());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    synchronized List<Check> checks() {
        return List.copyOf(ended.keySet());
    }

    private int passedTests() {
        return ended.values().stream().mapToInt(Outcome::passed).sum();
    }

    synchronized boolean hasPassed(Check check) {
        return ended.get(check).passed() > 0;
    }

    synchronized boolean haveFailure() {
        return ended.values().stream().anyMatch(Outcome::hasFailed);
    }

    /** Repeats the failures, which may be far above by now, and counts the tests. */
    synchronized void printSummary() {
        hasSummary = true;
        out.println();
        int failed = 0;
        int skipped = 0;
        for (var entry : ended.entrySet()) {
            Outcome outcome = entry.getValue();
            printReasons("Skipped", entry.getKey(), outcome.aborted());
            if (outcome.passed() == 0 && !entry.getKey().hasSlowTests())
                printReasons("Skipped", entry.getKey(), outcome.disabled());
            printReasons("FAILED", entry.getKey(), outcome.failed());
            if (outcome.hasFailed()) entry.getKey().nextStep().ifPresent(step -> out.println("  " + step));
            failed += outcome.failed().size();
            skipped += outcome.aborted().size() + outcome.disabled().size();
        }
        out.printf("%d passed, %d failed, %d skipped%n", passedTests(), failed, skipped);
    }

    /** Prints the summary of a run that ends early, as after Ctrl-C. */
    synchronized void printSummaryIfStopped() {
        if (hasSummary || ended.isEmpty()) return;
        printSummary();
        out.printf("Stopped after %d of %d checks. To continue, add: --resume%n", ended.size(), total);
    }

    private void notePassed(Check check, Duration time) throws IOException {
        Files.write(
                passedIn(folder),
                List.of(Times.line(check.name(), time)),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    private void printLog(Check check, Outcome outcome) throws IOException {
        List<String> lines = new String(Files.readAllBytes(log(check)), UTF_8)
                .lines()
                .takeWhile(line -> !line.startsWith(ADVICE_OF_MAVEN))
                .filter(line -> !line.startsWith("SUCCESSFUL ")
                        && !FRAME_OF_OTHERS.matcher(line).matches())
                .toList();
        int first = IntStream.range(0, lines.size())
                .filter(i -> check instanceof Check.Tests && lines.get(i).startsWith("FAILED "))
                .findFirst()
                .orElse(Math.max(0, lines.size() - MAX_LOG_LINES));
        lines.stream().skip(first).limit(MAX_LOG_LINES).forEach(line -> out.println("    " + line));
        printReasons("FAILED", check, outcome.failed());
    }

    private void printReasons(String word, Check check, List<String> reasons) {
        if (reasons.isEmpty()) return;
        out.printf("%s: %s. Its output is in %s%n", word, check.name(), log(check));
        for (String reason : reasons)
            out.println("  "
                    + (reason.length() > MAX_REASON_CHARS ? reason.substring(0, MAX_REASON_CHARS) + " ..." : reason));
    }

    private Path log(Check check) {
        return folder.resolve(check.name().replaceAll("[^\\w.]+", "-").replaceFirst("-$", "") + ".log");
    }
}
