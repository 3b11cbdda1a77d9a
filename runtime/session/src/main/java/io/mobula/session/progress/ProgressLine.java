package io.mobula.session.progress;

import io.mobula.api.spi.ThisProgram;
import io.mobula.api.spi.system.ShutdownTask;
import io.mobula.process.Timers;
import io.mobula.system.Threads;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Shows the progress of a map or a wait once it has taken two seconds, and erases it at the end. It writes to the
 * terminal's device, so a pipe or a file never gets any of it. Of several at once, only one is shown.
 *
 * <p>Thread safety: any thread.
 */
public final class ProgressLine implements AutoCloseable {
    private static final long QUIET_NANOS = 2_000_000_000;
    private static final long PAUSE_NANOS = 250_000_000;
    private static final AtomicBoolean IS_TAKEN = new AtomicBoolean();

    private final ProgressText text;
    private final LongSupplier done;
    private final @Nullable Future<?> start;

    // Guarded by this.
    private boolean isClosed;
    private @Nullable TerminalLine line;
    private Runnable undo = () -> {};

    /** @param done is asked on another thread; negative while nobody waits */
    public ProgressLine(Timers timers, ProgressText text, LongSupplier done) {
        this.text = text;
        this.done = done;
        // A terminal may block, which the timer's thread must not.
        this.start = timers.after(
                QUIET_NANOS, () -> Threads.daemon("mobula-progress").start(this::show));
    }

    private void show() {
        if ("off".equals(System.getenv("MOBULA_PROGRESS")) || "dumb".equals(System.getenv("TERM"))) return;
        Optional<Path> device = ThisProgram.terminal();
        if (device.isEmpty()) return;
        try (var terminal = new PrintStream(new FileOutputStream(device.get().toFile()), false, System.out.charset())) {
            while (update(terminal)) LockSupport.parkNanos(PAUSE_NANOS);
        } catch (FileNotFoundException noTerminal) {
            // The process has lost its terminal, or may not open it.
        }
    }

    /** Returns false at the end. */
    private synchronized boolean update(PrintStream terminal) {
        if (isClosed) return false;
        long count = done.getAsLong();
        if (count < 0) {
            hide();
            return true;
        }
        if (line == null && IS_TAKEN.compareAndSet(false, true)) line = take(terminal);
        if (line != null) line.draw(text.line(count, System.nanoTime()));
        return true;
    }

    @SuppressWarnings("ReferenceEquality") // the program may have set streams of its own meanwhile
    private TerminalLine take(PrintStream terminal) {
        var taken = new TerminalLine(terminal);
        PrintStream out = System.out;
        PrintStream err = System.err;
        PrintStream erasingOut = taken.before(out);
        PrintStream erasingErr = taken.before(err);
        System.setOut(erasingOut);
        System.setErr(erasingErr);
        ShutdownTask atExit = ShutdownTask.register("mobula-progress-end", Duration.ofSeconds(1), this::close);
        undo = () -> {
            atExit.close();
            if (System.out == erasingOut) System.setOut(out);
            if (System.err == erasingErr) System.setErr(err);
        };
        return taken;
    }

    private void hide() {
        if (line == null) return;
        line.erase();
        line = null;
        undo.run();
        IS_TAKEN.set(false);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (start != null) start.cancel(false);
        hide();
    }
}
