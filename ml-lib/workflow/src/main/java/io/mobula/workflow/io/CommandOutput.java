package io.mobula.workflow.io;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.MaskedStream;
import io.mobula.run.host.ByteTail;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.Locale;

/**
 * Prints the output of a running program as that of the task, with its secrets masked. The standard output is read from
 * the file that becomes the result, so nothing here changes the result. Confined to the task's thread.
 */
final class CommandOutput implements AutoCloseable {
    /** More standard output is data, of which the log shows only the end. */
    private static final long MAX_SHOWN_BYTES = 64L << 20;

    private static final int SHOWN_END_BYTES = 16 << 10;

    /** Far more than is shown, so that the end does not begin within a secret. */
    private static final int MASKED_END_BYTES = 1 << 20;

    private static final int MAX_ERROR_BYTES = 1_000;
    private static final int PIECE_BYTES = 1 << 16;

    private final RandomAccessFile output;
    private final InputStream errors;
    private final ByteTail errorTail = new ByteTail(MAX_ERROR_BYTES);
    private final ByteTail outputTail = new ByteTail(SHOWN_END_BYTES);
    private final byte[] piece = new byte[PIECE_BYTES];
    private final MaskedStream shownOutput = new MaskedStream(new Sink(this::showOutput));
    private final MaskedStream shownErrors = new MaskedStream(new Sink(this::showErrors));
    private long outputBytes;

    CommandOutput(Path output, InputStream errors) throws IOException {
        this.output = new RandomAccessFile(output.toFile(), "r");
        this.errors = errors;
    }

    /** Prints a piece of the new output without blocking. Returns whether there was any. */
    boolean show() throws IOException {
        boolean printed = outputBytes < MAX_SHOWN_BYTES && copyOutput();
        int warned = errors.readNBytes(piece, 0, Math.min(piece.length, errors.available()));
        shownErrors.write(piece, 0, warned);
        return printed || warned > 0;
    }

    private boolean copyOutput() throws IOException {
        int count = Math.max(0, output.read(piece));
        shownOutput.write(piece, 0, count);
        return count > 0;
    }

    private void showOutput(byte[] bytes, int offset, int length) {
        int shown = Math.clamp(MAX_SHOWN_BYTES - outputBytes, 0, length);
        if (shown > 0) System.out.write(bytes, offset, shown);
        outputTail.write(bytes, offset + shown, length - shown);
        outputBytes += length;
    }

    private void showErrors(byte[] bytes, int offset, int length) {
        System.err.write(bytes, offset, length);
        errorTail.write(bytes, offset, length);
    }

    /** Takes standard error that does not come from a process of this machine. */
    OutputStream errorSink() {
        return shownErrors;
    }

    /** The end of the standard error, for a message. */
    String lastErrors() {
        return (errorTail.dropped() > 0 ? "…" : "") + new String(errorTail.toBytes(), UTF_8);
    }

    /** Prints the rest. The program must have ended. */
    @Override
    public void close() throws IOException {
        try (output;
                errors) {
            long endBytes = output.length();
            for (boolean more = show(); more && output.getFilePointer() < endBytes; )
                more = show() && outputBytes < MAX_SHOWN_BYTES;
            long skippedBytes = Math.max(0, endBytes - MASKED_END_BYTES - output.getFilePointer());
            output.seek(output.getFilePointer() + skippedBytes);
            for (boolean more = true; more && output.getFilePointer() < endBytes; ) more = copyOutput();
            shownOutput.close();
            shownErrors.close();
            if (outputTail.dropped() > 0)
                System.out.printf(
                        Locale.ROOT, "%n[%,d bytes are not shown in the log]%n", skippedBytes + outputTail.dropped());
            System.out.writeBytes(outputTail.toBytes());
        }
    }

    private static final class Sink extends OutputStream {
        interface Target {
            void write(byte[] bytes, int offset, int length);
        }

        private final Target target;

        Sink(Target target) {
            this.target = target;
        }

        @Override
        public void write(int one) {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            if (length > 0) target.write(bytes, offset, length);
        }
    }
}
