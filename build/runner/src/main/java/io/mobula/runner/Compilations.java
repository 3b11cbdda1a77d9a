package io.mobula.runner;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/**
 * Runs javac once for each named file, which has one argument on each line. The runs share this JVM, because loading
 * Error Prone takes longer than checking a few sources.
 */
final class Compilations {
    private Compilations() {}

    static void main(String[] files) {
        boolean hasFailed = Stream.of(files)
                .parallel()
                .map(file -> succeeds(Path.of(file)))
                .toList()
                .contains(false);
        System.exit(hasFailed ? 1 : 0);
    }

    private static boolean succeeds(Path arguments) {
        var messages = new StringWriter();
        try (var writer = new PrintWriter(messages)) {
            String[] words = Files.readAllLines(arguments).toArray(String[]::new);
            return ToolProvider.findFirst("javac").orElseThrow().run(writer, writer, words) == 0;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } finally {
            IO.print(messages);
        }
    }
}
