package io.mobula.warmjvm;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.mobula.system.Threads;
import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.FileReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;

/**
 * The two named pipes between this JVM and the script that has locked its slot.
 *
 * <p>The script writes its process id to {@code calls}, and keeps that pipe open until the last answer. An answer is a
 * line that begins with this id: {@code refused}, or {@code started} and later {@code ended CODE}. If the JVM exits, its
 * parent writes {@code all exited CODE}.
 */
final class CallChannel {
    /** The pipes are inherited, because their names may already belong to the slot's next JVM. */
    private static final String CALLS = "/proc/self/fd/3";

    private static final String ANSWERS = "/proc/self/fd/4";
    private static final int KILLED = 137;

    private final Path slot;
    private final OutputStream answers = new FileOutputStream(ANSWERS);
    private final BlockingQueue<Long> callers = new SynchronousQueue<>();
    private volatile boolean isCallOpen;

    CallChannel(Path slot) throws IOException {
        this.slot = slot;
        try (var _ = new FileOutputStream(CALLS)) { // without a writer, the next line would wait
            var calls = new BufferedReader(new FileReader(CALLS, US_ASCII));
            Threads.daemon("mobula-warm-calls").start(() -> read(calls));
        }
    }

    /** During a call, the end of the pipe or another caller means that the script was killed. Then so is its program. */
    private void read(BufferedReader calls) {
        try {
            for (String line = calls.readLine(); !isCallOpen; line = calls.readLine()) {
                if (line == null) {
                    new FileInputStream(CALLS).close(); // waits for the next writer
                } else {
                    isCallOpen = true;
                    callers.put(Long.valueOf(line));
                }
            }
        } catch (IOException | InterruptedException broken) {
            // Nobody would notice the death of a caller.
        } finally {
            Runtime.getRuntime().halt(KILLED);
        }
    }

    Optional<Call> next(Duration wait) throws IOException, InterruptedException {
        Long pid = callers.poll(wait.toNanos(), TimeUnit.NANOSECONDS);
        return pid == null ? Optional.empty() : Optional.of(Call.take(slot, pid));
    }

    /** False once the slot was deleted, or given to another JVM. */
    boolean isReachable() {
        try {
            return Files.isSameFile(Path.of(CALLS), slot.resolve("calls"));
        } catch (IOException deleted) {
            return false;
        }
    }

    void started(Call call) throws IOException {
        answer(call, "started");
    }

    void refused(Call call) throws IOException {
        isCallOpen = false;
        answer(call, "refused");
    }

    void ended(Call call, int code) throws IOException {
        isCallOpen = false;
        answer(call, "ended " + code);
    }

    private void answer(Call call, String text) throws IOException {
        answers.write((call.pid() + " " + text + "\n").getBytes(US_ASCII));
    }
}
