package io.mobula.build;

import java.io.Console;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/** Runs the stages of {@code mobula verify}, and prints their results. */
final class Stages {
    private static final Pattern FAILED_TEST = Pattern.compile("\\[ERROR] (?: {2}[A-Z]|Failed to execute goal).*");
    private static final int MAX_REPEATED_CHARS = 300;

    /** Whether further stages run after a failure. */
    enum AfterFailure {
        SKIP,
        CONTINUE
    }

    /** Work that runs beside the next stages. It has no result if it was skipped. */
    record Background(Optional<CompletableFuture<Boolean>> passes) {}

    private enum Result {
        PASSED("ok", 32),
        FAILED("FAIL", 31),
        SKIPPED("skip", 2);

        private final String word;
        private final int colour;

        Result(String word, int colour) {
            this.word = word;
            this.colour = colour;
        }
    }

    private record Row(Result result, String name, String time) {}

    private final AfterFailure afterFailure;
    private final PrintStream out;
    private final Stopwatch total = new Stopwatch();
    private final List<Row> rows = new ArrayList<>();
    private final Queue<String> failedTests = new ConcurrentLinkedQueue<>();

    Stages(AfterFailure afterFailure, PrintStream out) {
        this.afterFailure = afterFailure;
        this.out = out;
    }

    void run(String name, Work work) {
        if (goesOn()) await(name, work::succeeds);
        else rows.add(new Row(Result.SKIPPED, name, ""));
    }

    /** For a stage that this machine cannot run. */
    void skip(String name, String reason) {
        out.printf("%n== %s%nThese tests are skipped: %s%n", name, reason);
        rows.add(new Row(Result.SKIPPED, name, ""));
    }

    /** Starts work that needs only one core. {@link #join} makes it a stage. */
    Background start(Work work) {
        if (!goesOn()) return new Background(Optional.empty());
        return new Background(Optional.of(CompletableFuture.supplyAsync(
                work::succeeds, task -> Thread.ofPlatform().start(task))));
    }

    /** Waits for the work, also after another stage has failed. The stage's time is that of the wait. */
    void join(String name, Background work) {
        work.passes.ifPresentOrElse(
                passes -> await(name, passes::join), () -> rows.add(new Row(Result.SKIPPED, name, "")));
    }

    /** Prints a line of Maven. The summary repeats its list of failed tests, which may be far above by then. */
    void printOfMaven(String line) {
        out.println(line);
        if (FAILED_TEST.matcher(line).matches())
            failedTests.add(line.substring(0, Math.min(line.length(), MAX_REPEATED_CHARS)));
    }

    /** Prints the result of each stage, and throws if one has failed. */
    void finish() {
        out.println();
        for (Row row : rows)
            out.printf("  %s  %-37s %10s%n", paint(row.result, "%-4s".formatted(row.result.word)), row.name, row.time);
        out.println();
        if (failed() == 0) {
            boolean isWhole = rows.stream().allMatch(row -> row.result == Result.PASSED);
            out.println(paint(Result.PASSED, isWhole ? "Everything passed" : "Nothing failed") + " in " + total);
            return;
        }
        failedTests.forEach(out::println);
        out.println(paint(Result.FAILED, failed() + " of " + rows.size() + " stages failed") + " after " + total);
        throw Failure.printed("mobula verify", 1);
    }

    private void await(String name, BooleanSupplier passes) {
        var time = new Stopwatch();
        out.printf("%n== %s%n", name);
        rows.add(new Row(passes.getAsBoolean() ? Result.PASSED : Result.FAILED, name, time.toString()));
    }

    private boolean goesOn() {
        return failed() == 0 || afterFailure == AfterFailure.CONTINUE;
    }

    private long failed() {
        return rows.stream().filter(row -> row.result == Result.FAILED).count();
    }

    private static String paint(Result result, String text) {
        boolean hasColours = Optional.ofNullable(System.console())
                        .filter(Console::isTerminal)
                        .isPresent()
                && System.getenv().getOrDefault("NO_COLOR", "").isEmpty()
                && !System.getenv().getOrDefault("TERM", "dumb").equals("dumb");
        return hasColours ? "\033[" + result.colour + "m" + text + "\033[0m" : text;
    }
}
