package io.mobula.build;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs programs in a folder outside the clone, with a cluster folder of their own. */
record Outside(Path folder) implements AutoCloseable {
    static final Checkout CHECKOUT = new Checkout(root());

    /** The JVMs of these tests end before the optimising compiler would pay for itself. */
    static final String QUICK_COMPILER = "-XX:TieredStopAtLevel=1";

    private static final int MAX_SHOWN_LINES = 400;

    static {
        Cleanup.install();
    }

    /** Makes a new folder. Its cluster is stopped and the folder is deleted at the end of the JVM, also after Ctrl-C. */
    static Outside create() throws IOException {
        var outside = new Outside(Cleanup.temporaryFolder("outside"));
        Cleanup.atExit(outside::close);
        return outside;
    }

    /** Stops the programs that a failed test has left, and the cluster. */
    @Override
    public void close() throws IOException {
        Cleanup.stopChildren();
        if (Files.exists(cluster()))
            command(CHECKOUT.resolve("mobula"), "cluster", "down").succeeds(_ -> {});
        Folders.delete(folder);
    }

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
