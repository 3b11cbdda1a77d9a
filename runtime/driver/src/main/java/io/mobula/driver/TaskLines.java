package io.mobula.driver;

import io.mobula.api.spi.ThisProgram;
import io.mobula.output.Printed;
import io.mobula.output.ProcessStreams;
import io.mobula.output.RepeatedLineFilter;
import io.mobula.output.RepeatedLineFilter.Shown;
import io.mobula.output.Std;
import io.mobula.system.Threads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Prints the output of tasks, each line with its task and node. One thread prints and no other waits for it: if the
 * terminal is too slow, lines are left out and counted.
 *
 * <p>Thread safety: any thread.
 */
final class TaskLines implements AutoCloseable {
    /** The largest number of batches that wait to be printed. */
    private static final int MOST_WAITING = 64;

    private static final Duration LAST_LINES_LIMIT = Duration.ofSeconds(1);
    private static final long IDLE_NANOS = Duration.ofSeconds(5).toNanos();

    /** The appearance of the prefixes. */
    enum Styling {
        PLAIN,
        COLOUR;

        private static final String FAINT_CYAN = "\u001b[36m";
        private static final String AS_BEFORE = "\u001b[0m";

        /** Colour for a terminal, unless {@code NO_COLOR} has a value (no-color.org) or the terminal is dumb. */
        static Styling of(Map<String, String> environment) {
            boolean wanted = environment.getOrDefault("NO_COLOR", "").isEmpty()
                    && !environment.getOrDefault("TERM", "dumb").equals("dumb");
            return wanted && ThisProgram.terminal().isPresent() ? COLOUR : PLAIN;
        }

        String prefix(String text) {
            return this == COLOUR ? FAINT_CYAN + text + AS_BEFORE : text;
        }
    }

    private record Batch(String node, List<Printed> lines, boolean last, Runnable afterwards) {}

    private final String job;
    private final Styling styling;
    private final RepeatedLineFilter filter = new RepeatedLineFilter();
    private final BlockingQueue<Batch> batches = new ArrayBlockingQueue<>(MOST_WAITING);
    private final AtomicLong leftOut = new AtomicLong();
    private final Thread printer;

    /** @param job the job's id or name for the command line */
    TaskLines(String job, Styling styling) {
        this.job = job;
        this.styling = styling;
        printer = Threads.daemon("mobula-task-output").start(this::print);
    }

    void printed(String node, List<Printed> lines) {
        if (!batches.offer(new Batch(node, lines, false, () -> {}))) leftOut.addAndGet(lines.size());
    }

    /** Waits a short time until the lines that have arrived are printed, with the counts of their repetitions. */
    void flush() {
        var shown = new CompletableFuture<Boolean>()
                .completeOnTimeout(false, LAST_LINES_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        Runnable finish = () -> {
            filter.end().forEach(this::show);
            shown.complete(true);
        };
        if (batches.offer(new Batch("", List.of(), false, finish))) shown.join();
    }

    private void print() {
        try {
            while (true) {
                Batch batch = batches.poll(untilDueNanos(), TimeUnit.NANOSECONDS);
                filter.due(System.nanoTime()).forEach(this::show);
                if (batch == null) continue;
                batch.lines().forEach(line -> print(batch.node(), line));
                missing(leftOut.getAndSet(0));
                batch.afterwards().run();
                if (batch.last()) return;
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } finally {
            filter.end().forEach(this::show);
        }
    }

    private long untilDueNanos() {
        return filter.nextNanos()
                .map(due -> Math.max(1, due - System.nanoTime()))
                .orElse(IDLE_NANOS);
    }

    private void print(String node, Printed printed) {
        switch (printed) {
            // Equal lines of standard output may be results.
            case Printed.Line line when line.std() == Std.OUT -> show(new Shown(Std.OUT, line.label(), line.text(), 0));
            case Printed.Line line ->
                filter.printed(node, line, System.nanoTime()).ifPresent(this::show);
            case Printed.LeftOut(long lines) -> missing(lines);
        }
    }

    private void missing(long lines) {
        if (lines == 0) return;
        String text = "… %,d lines left out; mobula logs %s --tasks has them".formatted(lines, job);
        ProcessStreams.print(Std.ERR, styling.prefix(text) + System.lineSeparator());
    }

    private void show(Shown shown) {
        String note = shown.note().isEmpty() ? "" : styling.prefix(" " + shown.note());
        String text = styling.prefix("(" + shown.label() + ")") + " " + shown.text() + note;
        ProcessStreams.print(shown.std(), text + System.lineSeparator());
    }

    /** Waits until all lines are printed, or until the terminal has accepted nothing for too long. */
    @Override
    public void close() {
        try {
            boolean told = batches.offer(
                    new Batch("", List.of(), true, () -> {}), LAST_LINES_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
            if (!told || !printer.join(LAST_LINES_LIMIT)) printer.interrupt();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            printer.interrupt();
        }
    }
}
