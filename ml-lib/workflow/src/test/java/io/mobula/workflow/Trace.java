package io.mobula.workflow;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Lets bodies in any process note that they ran, and wait for the test, through files in one folder. */
public record Trace(String folder) {
    private static final Duration LIMIT = Duration.ofSeconds(80);

    public static Trace in(Path folder) {
        return new Trace(folder.toString());
    }

    /** Returns how often the word has been noted now. */
    public long note(String word) throws IOException {
        Files.writeString(Path.of(folder, "trace"), word + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        return count(word);
    }

    public List<String> words() {
        try {
            Path file = Path.of(folder, "trace");
            return Files.exists(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    public void clear() {
        try {
            Files.deleteIfExists(Path.of(folder, "trace"));
        } catch (IOException undeletable) {
            throw new UncheckedIOException(undeletable);
        }
    }

    public long count(String word) {
        return words().stream().filter(word::equals).count();
    }

    public void await(String word) throws InterruptedException {
        until(() -> count(word) > 0);
    }

    /** Notes the word, and blocks until "go" is noted. */
    public long hold(String word) throws IOException, InterruptedException {
        long count = note(word);
        await("go");
        return count;
    }

    /** Notes the word, and fails the first times. */
    long failTimes(int times, String word) throws IOException {
        long count = note(word);
        if (count <= times) throw new IOException(word + " is broken");
        return count;
    }

    /** Whether a process runs. One that has ended has no command, even if no parent has collected its exit code. */
    public static boolean isRunning(String pid) {
        return ProcessHandle.of(Long.parseLong(pid))
                .flatMap(process -> process.info().command())
                .isPresent();
    }

    public static void until(BooleanSupplier condition) throws InterruptedException {
        until(LIMIT, condition);
    }

    static void until(Duration limit, BooleanSupplier condition) throws InterruptedException {
        long startNanos = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - startNanos > limit.toNanos())
                throw new AssertionError("The condition did not become true");
            Thread.sleep(5);
        }
    }

    static void awaitStep(Run<?> run, String path, StepStatus.State state) throws InterruptedException {
        until(() -> run.steps().stream().anyMatch(step -> step.path().equals(path) && step.state() == state));
    }
}
