package io.mobula.cli.cluster;

import io.mobula.cli.text.Console;

/** Shows the lines that say how far the start of a cluster is. On a terminal each line replaces the one before, and the last is erased; elsewhere they follow each other. */
final class StartProgress implements AutoCloseable {
    /** First words of such a line. */
    static final String WAITING = "  Waiting for ";

    private static final String ERASE_LINE = "\r\u001b[K";

    private final Console console;
    private boolean shown;

    StartProgress(Console console) {
        this.console = console;
    }

    void show(String line) {
        if (console.styling() == Console.Styling.PLAIN) {
            console.line(line);
            return;
        }
        int columns = Math.max(1, console.width().orElse(Integer.MAX_VALUE) - 1);
        console.out().print(ERASE_LINE + line.substring(0, Math.min(line.length(), columns)));
        console.out().flush();
        shown = true;
    }

    @Override
    public void close() {
        if (shown) console.out().print(ERASE_LINE);
        console.out().flush();
        shown = false;
    }
}
