package io.mobula.api.spi.system;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.ThisProgram;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Copies the output of one thread to a stream. The first use wraps {@code System.out} and {@code System.err}; code that
 * has kept the earlier streams is not seen.
 */
public final class OutputTap {
    private record Tap(OutputStream copy, @Nullable Tap outer) {}

    private static final ThreadLocal<@Nullable Tap> CURRENT = new ThreadLocal<>();

    private OutputTap() {}

    /**
     * Calls the body. Everything that it prints to {@code System.out} and {@code System.err} on this thread goes to
     * its usual place, and also to the copy. Calls may be nested.
     *
     * @param copy is neither flushed nor closed, and its {@code IOException}s are ignored. It should not block, because
     *     other threads cannot print meanwhile
     */
    @CanIgnoreReturnValue
    public static <T extends @Nullable Object> T call(OutputStream copy, Callable<T> body) throws Exception {
        if (!(System.out instanceof TappedStream && System.err instanceof TappedStream)) install();
        Tap outer = CURRENT.get();
        CURRENT.set(new Tap(copy, outer));
        try {
            return body.call();
        } finally {
            CURRENT.set(outer);
        }
    }

    private static synchronized void install() {
        wrap(System.out, System::setOut);
        wrap(System.err, System::setErr);
    }

    private static void wrap(PrintStream stream, Consumer<PrintStream> setter) {
        if (stream instanceof TappedStream) return;
        setter.accept(new TappedStream(stream));
        ThisProgram.resetAtEnd(() -> setter.accept(stream));
    }

    private static final class TappedStream extends PrintStream {
        TappedStream(PrintStream usual) {
            super(usual, false, usual.charset());
        }

        @Override
        public void write(int one) {
            write(new byte[] {(byte) one}, 0, 1);
        }

        /** The inherited method writes the line feed by itself, so a line of another thread could come between. */
        @Override
        public void println(@Nullable String line) {
            print(line + System.lineSeparator());
        }

        @Override
        public void println(@Nullable Object line) {
            println(String.valueOf(line));
        }

        /** All methods that print end here. */
        @Override
        public void write(byte[] bytes, int offset, int length) {
            Tap innermost = CURRENT.get();
            CURRENT.set(null); // the usual stream may lead to an earlier TappedStream, and a copy may print
            try {
                super.write(bytes, offset, length);
                for (Tap tap = innermost; tap != null; tap = tap.outer) {
                    try {
                        tap.copy.write(bytes, offset, length);
                    } catch (IOException ignored) {
                        // Printing never throws, as with every PrintStream.
                    }
                }
            } finally {
                CURRENT.set(innermost);
            }
        }
    }
}
