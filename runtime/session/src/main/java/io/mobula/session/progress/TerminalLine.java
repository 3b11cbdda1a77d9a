package io.mobula.session.progress;

import java.io.OutputStream;
import java.io.PrintStream;

/**
 * A text behind the cursor of a terminal. The cursor does not move, so the text leaves no trace when it is erased.
 *
 * <p>Thread safety: any thread.
 */
final class TerminalLine {
    private static final String ERASE = "\033[K";

    /** Saves the cursor, and turns the wrapping of lines off. */
    private static final String BEFORE = "\0337\033[?7l";

    private static final String AFTER = "\033[?7h\0338";

    private final PrintStream terminal;
    private boolean isDrawn;

    TerminalLine(PrintStream terminal) {
        this.terminal = terminal;
    }

    synchronized void draw(String text) {
        terminal.print(BEFORE + text + ERASE + AFTER);
        terminal.flush();
        isDrawn = true;
    }

    synchronized void erase() {
        if (!isDrawn) return;
        terminal.print(ERASE);
        terminal.flush();
        isDrawn = false;
    }

    /** A stream that erases the text before it passes output on. */
    PrintStream before(PrintStream output) {
        var erasing = new OutputStream() {
            @Override
            public void write(int one) {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
                synchronized (TerminalLine.this) {
                    erase();
                    output.write(bytes, offset, length);
                    output.flush();
                }
            }
        };
        return new PrintStream(erasing, true, output.charset());
    }
}
