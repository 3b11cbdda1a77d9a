package io.mobula.build;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs programs in a folder outside the clone, with a cluster folder of their own. */
record Outside(Path folder) {
    static final Checkout CHECKOUT = new Checkout(root());
    private static final int MAX_SHOWN_LINES = 400;

    private static Path root() {
        try {
            return Path.of("../..").toRealPath();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    Path cluster() {
        return folder.resolve("cluster");
    }

    Command command(Object... words) {
        return Command.of(words)
                .in(folder)
                .variable("MOBULA_DIR", cluster())
                .variable("NO_PROXY", "127.0.0.1")
                .variable("PYTHONDONTWRITEBYTECODE", 1);
    }

    /** Returns the lines that the program has printed. Fails with the last of them if the program fails. */
    static List<String> run(Command command) {
        var lines = new ArrayList<String>();
        assertTrue(
                command.succeeds(lines::add),
                () -> String.join("\n", lines.subList(Math.max(0, lines.size() - MAX_SHOWN_LINES), lines.size())));
        return lines;
    }

    List<String> run(Object... words) {
        return run(command(words));
    }
}
