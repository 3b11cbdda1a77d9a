package io.mobula.output;

import io.mobula.api.spi.MaskedStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Output stream of one task or actor call. Collects whole lines for each thread, so that the lines of two threads do not mix.
 *
 * <p>Thread safety: any thread.
 */
public final class TaskOutputStream {
    /** A thread and the stream to which it prints. */
    private record Place(Thread thread, Std std) {}

    private final long number;
    private final String label;
    private final UnaryOperator<String> shown;
    private final Consumer<Printed.Line> listener;
    private final ConcurrentHashMap<Place, Lines> lines = new ConcurrentHashMap<>();

    TaskOutputStream(long number, String label, UnaryOperator<String> shown, Consumer<Printed.Line> listener) {
        this.number = number;
        this.label = label;
        this.shown = shown;
        this.listener = listener;
    }

    void write(Std std, byte[] bytes, int offset, int length) {
        lines.computeIfAbsent(new Place(Thread.currentThread(), std), _ -> new Lines(std))
                .print(bytes, offset, length);
    }

    private void printed(Std std, String text) {
        listener.accept(new Printed.Line(std, number, label, shown.apply(text)));
    }

    /** Call this when the task has ended: passes on unfinished lines as whole lines. */
    public void end() {
        lines.values().forEach(Lines::end);
    }

    /** Prints a line to standard error. */
    public void printError(String line) {
        byte[] bytes = (line + "\n").getBytes(StandardCharsets.UTF_8);
        write(Std.ERR, bytes, 0, bytes.length);
    }

    /** The output of one thread to one stream. Secrets are masked first, because a long line may be cut within one. */
    private final class Lines extends OutputStream {
        private final Std std;
        private final LineBuffer line = new LineBuffer();
        private final MaskedStream masked = new MaskedStream(this);

        Lines(Std std) {
            this.std = std;
        }

        void print(byte[] bytes, int offset, int length) {
            try {
                masked.write(bytes, offset, length);
            } catch (IOException impossible) {
                throw new UncheckedIOException(impossible);
            }
        }

        void end() {
            try {
                masked.close();
            } catch (IOException impossible) {
                throw new UncheckedIOException(impossible);
            }
            line.rest().ifPresent(text -> printed(std, text));
        }

        @Override
        public void write(int one) {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            line.write(bytes, offset, length, text -> printed(std, text));
        }
    }
}
