package io.mobula.gpu;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.PrintableText;
import io.mobula.system.Threads;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Asks the program {@code nvidia-smi} for the devices of this machine. For one thread at a time. */
final class NvidiaSmi {
    private static final String QUERY = "--query-gpu=index,uuid,utilization.gpu,memory.used,memory.total,name";
    private static final Pattern LINE = Pattern.compile("(\\d+), *([^,]+), *([^,]+), *([^,]+), *([^,]+), *(\\S.*)");
    private static final int MAX_OUTPUT_BYTES = 1 << 16;
    private static final int MAX_SHOWN_CHARS = 200;
    private static final long MIB = 1L << 20;

    private record Answer(int exitCode, String text) {}

    private final Path program;
    private final Duration limit;
    /** A process that waits for a broken driver survives its kill. No other starts beside it. */
    private @Nullable Process last;

    NvidiaSmi(Path program, Duration limit) {
        this.program = program;
        this.limit = limit;
    }

    /** @throws IOException if the program fails, is late, or lists no device; the message says which */
    List<Device> devices() throws IOException {
        Answer answer = run();
        List<Device> devices = answer.text
                .lines()
                .map(line -> LINE.matcher(line.strip()))
                .filter(Matcher::matches) // it prints warnings between the lines
                .map(NvidiaSmi::device)
                .toList();
        if (answer.exitCode == 0 && !devices.isEmpty()) return devices;
        String said = answer.text.strip().replaceAll("\\s+", " ");
        throw new IOException(program
                + (answer.exitCode == 0 ? " listed no device" : " ended with exit code " + answer.exitCode)
                + (said.isEmpty()
                        ? ""
                        : " (" + PrintableText.of(said.substring(0, Math.min(said.length(), MAX_SHOWN_CHARS))) + ")"));
    }

    private Answer run() throws IOException {
        if (last != null && last.isAlive()) throw new IOException(program + " still hangs, as process " + last.pid());
        Process process = new ProcessBuilder(program.toString(), QUERY, "--format=csv,noheader,nounits")
                .redirectErrorStream(true)
                .start();
        last = process;
        var answer = new CompletableFuture<Answer>();
        Threads.daemon("mobula-nvidia-smi").start(() -> read(process, answer));
        try {
            return answer.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException late) {
            throw new IOException(program + " did not answer within " + limit.toSeconds() + " s", late);
        } catch (ExecutionException unreadable) {
            throw new IOException(program + " could not be read: " + unreadable.getCause(), unreadable);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new IOException("the wait for " + program + " was interrupted", stopping);
        } finally {
            if (process.isAlive()) {
                List<ProcessHandle> children = process.descendants().toList();
                process.toHandle().destroyForcibly();
                children.forEach(ProcessHandle::destroyForcibly);
            }
        }
    }

    private static void read(Process process, CompletableFuture<Answer> answer) {
        try {
            process.getOutputStream().close();
            String text;
            try (InputStream output = process.getInputStream()) {
                text = new String(output.readNBytes(MAX_OUTPUT_BYTES), UTF_8);
            }
            answer.complete(new Answer(process.waitFor(), text));
        } catch (IOException | InterruptedException failure) {
            answer.completeExceptionally(failure);
        }
    }

    private static Device device(Matcher line) {
        return new Device(
                line.group(1),
                line.group(2),
                line.group(6),
                number(line.group(3)).map(percent -> percent / 100.0),
                number(line.group(4)).map(mebibytes -> mebibytes * MIB),
                number(line.group(5)).map(mebibytes -> mebibytes * MIB));
    }

    /** Empty for texts such as {@code [N/A]}. */
    private static Optional<Long> number(String text) {
        return text.matches("\\d{1,12}") ? Optional.of(Long.parseLong(text)) : Optional.empty();
    }
}
