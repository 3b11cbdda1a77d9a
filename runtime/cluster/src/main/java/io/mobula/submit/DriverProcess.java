package io.mobula.submit;

import io.mobula.api.spi.MaskedStream;
import io.mobula.api.spi.SecretMask;
import io.mobula.api.spi.system.ProcessTrees;
import io.mobula.output.OutputLog;
import io.mobula.submit.JobState.Driver;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.IntConsumer;
import org.slf4j.Logger;

/**
 * Starts and ends a driver's process, and saves its output. The node holds the process's standard input open and never
 * writes to it.
 */
final class DriverProcess {
    private static final int BUFFER_BYTES = 64 << 10;

    /**
     * The time to wait for further output after the driver's end. A process that the driver left behind may keep the
     * output open.
     */
    private static final Duration LAST_OUTPUT_LIMIT = Duration.ofSeconds(2);

    private static final Logger LOG = LazyLogger.of(DriverProcess.class);

    private DriverProcess() {}

    /** @param onExit called once, after all output of the process is in the log (JOB-4) */
    static Driver start(DriverCommand command, Path folder, OutputLog output, JobAccess.Grant grant, IntConsumer onExit)
            throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command.command())
                .directory(folder.toFile())
                .redirectErrorStream(true); // one pipe keeps the order of standard output and standard error
        builder.environment().clear();
        builder.environment().putAll(command.environment());
        Process process = grant.account().isPresent()
                ? grant.account().get().applyTo(builder).start()
                : builder.start();
        Driver driver = driver(process.toHandle());
        Thread pump = Threads.daemon("job-output-" + process.pid())
                .start(() -> copy(process.getInputStream(), output, grant.mask()));
        Threads.virtual("job-exit-" + process.pid()).start(() -> {
            int code = process.onExit().join().exitValue();
            awaitLast(pump, output);
            onExit.accept(code);
        });
        return driver;
    }

    private static void awaitLast(Thread pump, OutputLog output) {
        try {
            long before = -1;
            while (output.end() != before || output.isWriterWaiting()) {
                before = output.end();
                if (pump.join(LAST_OUTPUT_LIMIT)) return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static Driver driver(ProcessHandle handle) {
        return new Driver(handle.pid(), startedMillis(handle));
    }

    /** Returns zero if the system does not know the time. Then any process with the same pid counts as the driver. */
    private static long startedMillis(ProcessHandle handle) {
        return handle.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
    }

    private static void copy(InputStream from, OutputLog output, SecretMask mask) {
        byte[] buffer = new byte[BUFFER_BYTES];
        try (from;
                var masked = new MaskedStream(new Saved(output), () -> mask)) {
            for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) masked.write(buffer, 0, count);
        } catch (IOException broken) {
            LOG.debug("A driver's output ended: {}", broken.toString());
        }
    }

    /** Writes to a log until a write fails. */
    private static final class Saved extends OutputStream {
        private final OutputLog output;
        private boolean kept = true;

        Saved(OutputLog output) {
            this.output = output;
        }

        @Override
        public void write(int one) {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            if (kept) kept = append(output, ByteBuffer.wrap(bytes, offset, length));
        }
    }

    /**
     * Saves output. If the disk is full, the output is lost but the job continues: a full pipe would block the driver.
     */
    private static boolean append(OutputLog output, ByteBuffer bytes) {
        try {
            output.append(bytes);
            return true;
        } catch (IOException full) {
            LOG.warn("Could not save the output of a driver; the rest is dropped: {}", full.toString());
            try {
                String note = "\n[the rest of the output was not kept: " + full.getMessage() + "]\n";
                output.append(ByteBuffer.wrap(note.getBytes(StandardCharsets.UTF_8)));
            } catch (IOException stillFull) {
                LOG.debug("Could not save the note about dropped output: {}", stillFull.toString());
            }
            return false;
        }
    }

    static void askToEnd(Driver driver) {
        handle(driver).ifPresent(ProcessHandle::destroy);
    }

    /** Kills the driver and all processes that it has started, which belong to the job, too. */
    static void kill(Driver driver) {
        handle(driver).ifPresent(process -> {
            ProcessTrees.descendants(process).forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        });
    }

    static boolean isAlive(Driver driver) {
        return handle(driver).isPresent();
    }

    private static Optional<ProcessHandle> handle(Driver driver) {
        return ProcessHandle.of(driver.pid())
                .filter(process -> process.isAlive() && startedMillis(process) == driver.startedMillis());
    }
}
