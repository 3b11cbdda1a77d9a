package io.mobula.cli;

import io.mobula.output.OutputLog;
import io.mobula.system.CommandFailed;
import io.mobula.system.FileErrors;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Copies everything that this process prints to a log in the node's folder, so that {@code mobula logs} can show it wherever standard output goes. What the JVM itself prints, such as the report of a
 * crash in native code, appears on standard output only.
 */
final class NodeOutput implements AutoCloseable {
    /** Largest size of the log, all segments together. */
    static final long CAPACITY_BYTES = 16L << 20;

    private final OutputLog log;
    private final PrintStream out = System.out;
    private final PrintStream err = System.err;

    private NodeOutput(OutputLog log) {
        this.log = log;
        System.setOut(both(out));
        System.setErr(both(err));
    }

    static NodeOutput keep(Path dataDir) {
        Path folder = dataDir.resolve("log");
        try {
            return new NodeOutput(OutputLog.open(folder, CAPACITY_BYTES));
        } catch (IOException unwritable) {
            throw new CommandFailed(
                    "Cannot write the node's log folder %s: %s. Set mobula.node.data-dir to a folder that this user can write."
                            .formatted(folder, FileErrors.reason(unwritable)),
                    unwritable);
        }
    }

    OutputLog log() {
        return log;
    }

    private PrintStream both(PrintStream usual) {
        return new PrintStream(new Both(usual, log), true, StandardCharsets.UTF_8);
    }

    /** Restores the former standard output and standard error, and closes the log. */
    @Override
    public void close() {
        System.setOut(out);
        System.setErr(err);
        try {
            log.close();
        } catch (IOException unwritable) {
            err.println("mobula: could not close the node's log: " + unwritable.getMessage());
        }
    }

    /** Writes to the usual stream and to the log. */
    private static final class Both extends FilterOutputStream {
        private final OutputLog log;

        Both(OutputStream usual, OutputLog log) {
            super(usual);
            this.log = log;
        }

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        /** Ignores errors of the log: if the disk is full, the output still appears on the usual stream. */
        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            out.write(bytes, offset, length);
            try {
                log.append(ByteBuffer.wrap(bytes, offset, length));
            } catch (IOException full) {
                // A reader of the log sees that it ends early.
            }
        }
    }
}
