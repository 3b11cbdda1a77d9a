package io.mobula.run.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.ActorHandle;
import io.mobula.api.error.MobulaException;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Sends the output of one task to a {@link StepRelay} in whole lines. A write never waits. Thread safety: any thread. */
final class RelayedOutput extends OutputStream {
    private static final Duration INTERVAL = Duration.ofMillis(250);

    /** The limit for one interval, which is what the log of a step keeps. */
    private static final int MAX_BYTES = 64 << 10;

    private final ActorHandle<StepRelay.RelayedLines> relay;
    private final String label;

    /** Keeps the messages in their order. */
    private final Object sending = new Object();

    // Guarded by this.
    private final ByteArrayOutputStream unsent = new ByteArrayOutputStream(0);
    private long leftOutBytes;
    private boolean isDue;
    private boolean hasOutput;

    RelayedOutput(ActorHandle<StepRelay.RelayedLines> relay, String label) {
        this.relay = relay;
        this.label = label;
    }

    @Override
    public void write(int one) {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        int kept = Math.min(length, MAX_BYTES - unsent.size());
        unsent.write(bytes, offset, kept);
        leftOutBytes += length - kept;
        hasOutput = true;
        if (isDue) return;
        isDue = true;
        CompletableFuture.delayedExecutor(INTERVAL.toMillis(), TimeUnit.MILLISECONDS, Threads::start)
                .execute(() -> send(false));
    }

    /** Returns when the relay has all lines, so that the step does not end before them. */
    @Override
    public void close() {
        synchronized (this) {
            if (!hasOutput) return;
        }
        send(true);
    }

    private void send(boolean isLast) {
        synchronized (sending) {
            String text = take(isLast);
            try {
                if (isLast) relay.run(lines -> lines.add(text)).get(StepRelay.PATIENCE);
                else if (!text.isEmpty()) relay.send(lines -> lines.add(text));
            } catch (MobulaException stepEnded) {
                // The logs of the job still have the lines.
            }
        }
    }

    private synchronized String take(boolean isLast) {
        byte[] bytes = unsent.toByteArray();
        int end = bytes.length;
        while (!isLast && leftOutBytes == 0 && end > 0 && bytes[end - 1] != '\n' && bytes[end - 1] != '\r') end--;
        String text =
                new String(bytes, 0, end, UTF_8) + (leftOutBytes > 0 ? "\n[" + leftOutBytes + " bytes left out]" : "");
        unsent.reset();
        unsent.write(bytes, end, bytes.length - end);
        leftOutBytes = 0;
        isDue = false;
        return text.lines().map(line -> label + ": " + line + "\n").collect(Collectors.joining());
    }
}
