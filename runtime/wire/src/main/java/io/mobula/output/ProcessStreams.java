package io.mobula.output;

import io.mobula.api.spi.MaskedStream;
import io.mobula.api.spi.ThisProgram;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Splits standard output and standard error of this JVM between the tasks and actors that print there. What a thread prints goes to the {@link TaskOutputStream} of its task, or to the original stream if the thread runs no task.
 *
 * <p>Thread safety: any thread. Code that kept a reference to the original streams, or writes to the file descriptors, bypasses this class.
 */
public final class ProcessStreams {
    /** Set on a thread whose output belongs to the process, even if the thread runs a task. */
    private static final ThreadLocal<Boolean> FOR_PROCESS = new ThreadLocal<>();

    /** Number of open {@link Routing}s. Guarded by the class, as are the streams below. */
    private static int routers;

    private static @Nullable PrintStream usualOut;
    private static @Nullable PrintStream usualErr;
    private static @Nullable PrintStream routedOut;
    private static @Nullable PrintStream routedErr;

    private ProcessStreams() {}

    /** Keeps the streams split until it is closed. */
    public interface Routing extends AutoCloseable {
        @Override
        void close();
    }

    /**
     * Starts to split the streams.
     *
     * @param streams returns the stream of the task that runs on the current thread, or null; ignored if the streams are already split
     */
    public static synchronized Routing route(Supplier<@Nullable TaskOutputStream> streams) {
        if (routers++ == 0) {
            usualOut = System.out;
            usualErr = System.err;
            routedOut = routed(Std.OUT, usualOut, streams);
            routedErr = routed(Std.ERR, usualErr, streams);
            System.setOut(routedOut);
            System.setErr(routedErr);
            ThisProgram.resetAtEnd(ProcessStreams::restore); // a later wrapper of the streams is removed only then
        }
        return ProcessStreams::leave;
    }

    private static PrintStream routed(Std std, PrintStream usual, Supplier<@Nullable TaskOutputStream> streams) {
        return new PrintStream(new Routed(std, new MaskedStream(usual), streams), true, StandardCharsets.UTF_8);
    }

    private static synchronized void leave() {
        routers--;
        restore();
    }

    /** Restores the original streams after the last routing was closed, unless other code has replaced them since. */
    private static synchronized void restore() {
        if (routers > 0) return;
        if (System.out.equals(routedOut)) System.setOut(usualOut);
        if (System.err.equals(routedErr)) System.setErr(usualErr);
    }

    /** Masks secrets in all further output of a process whose streams are not split. */
    public static void maskSecrets() {
        System.setOut(masked(System.out));
        System.setErr(masked(System.err));
    }

    private static PrintStream masked(PrintStream usual) {
        return new PrintStream(new MaskedStream(usual), true, usual.charset());
    }

    /** Runs the action and lets everything that it prints on this thread go to the original streams, such as the node's log. */
    public static void printForProcess(Runnable printing) {
        FOR_PROCESS.set(true);
        try {
            printing.run();
        } finally {
            FOR_PROCESS.remove();
        }
    }

    /** Prints the text in one piece, so that it does not mix with other output. */
    public static void print(Std std, String text) {
        PrintStream stream = std == Std.OUT ? System.out : System.err;
        stream.print(text);
        stream.flush();
    }

    private static final class Routed extends FilterOutputStream {
        private final Std std;
        private final Supplier<@Nullable TaskOutputStream> streams;

        Routed(Std std, OutputStream usual, Supplier<@Nullable TaskOutputStream> streams) {
            super(usual);
            this.std = std;
            this.streams = streams;
        }

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            TaskOutputStream stream = FOR_PROCESS.get() == null ? streams.get() : null;
            if (stream == null) out.write(bytes, offset, length);
            else stream.write(std, bytes, offset, length);
        }
    }
}
