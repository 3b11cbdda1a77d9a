package io.mobula.workflow.container;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Passes on the log of a pod without its timestamps. A new connection repeats the end of the log, and the timestamps tell
 * which part was shown already. Confined to one thread.
 */
final class PodLog extends OutputStream {
    private static final int MAX_STAMP_BYTES = 40;

    private final OutputStream target;
    private final ByteArrayOutputStream stamp = new ByteArrayOutputStream();
    private boolean isInText;

    /** The time of the last line that was shown. */
    private Instant shownTime = Instant.EPOCH;

    /** The number of bytes that were shown of the lines with that time. */
    private long shownBytes;

    /** The part of {@link #shownBytes} that this connection has yet to repeat. */
    private long repeatedBytes;

    /** Whether this connection has only sent lines from before {@link #shownTime}. */
    private boolean isBehind;

    PodLog(OutputStream target) {
        this.target = target;
    }

    /** Prepares for a new connection, and returns its arguments for kubectl. */
    List<String> reconnect(String pod, String... options) {
        stamp.reset();
        isInText = false;
        repeatedBytes = shownBytes;
        isBehind = true;
        return Stream.concat(
                        Stream.of(
                                "logs",
                                pod,
                                "--container=" + PodManifest.STEP,
                                "--timestamps",
                                "--since-time=" + shownTime),
                        Stream.of(options))
                .toList();
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        var shown = new ByteArrayOutputStream(length);
        for (int i = offset; i < offset + length; i++) {
            if (isInText) addText(bytes[i], shown);
            else addStamp(bytes[i], shown);
            if (bytes[i] == '\n') isInText = false;
        }
        shown.writeTo(target);
    }

    private void addText(byte next, ByteArrayOutputStream shown) {
        if (isBehind) return;
        if (repeatedBytes > 0) repeatedBytes--;
        else {
            shown.write(next);
            shownBytes++;
        }
    }

    private void addStamp(byte next, ByteArrayOutputStream shown) {
        stamp.write(next);
        if (next != ' ' && next != '\n' && stamp.size() < MAX_STAMP_BYTES) return;
        try {
            beginLine(Instant.parse(stamp.toString(US_ASCII).strip()));
        } catch (DateTimeParseException messageOfKubelet) {
            shown.writeBytes(stamp.toByteArray());
            isBehind = false;
            repeatedBytes = 0;
        }
        stamp.reset();
        isInText = true;
    }

    /** The times of the two streams of a program may overlap, so an earlier time counts only during the repetition. */
    private void beginLine(Instant time) {
        isBehind = isBehind && time.isBefore(shownTime);
        if (isBehind || time.equals(shownTime)) return;
        shownTime = time;
        shownBytes = 0;
        repeatedBytes = 0;
    }
}
