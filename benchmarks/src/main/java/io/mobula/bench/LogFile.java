package io.mobula.bench;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The file with the standard error of a process. */
record LogFile(Path path) {
    private static final int SHOWN_LINES = 20;

    Optional<String> lineWith(String text) throws IOException {
        return lines().stream().filter(line -> line.contains(text)).findFirst();
    }

    /** The end of the file, for the message of a failure. */
    String lastLines() throws IOException {
        List<String> lines = lines();
        return "Its last lines:\n"
                + String.join("\n", lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size()));
    }

    private List<String> lines() throws IOException {
        return new String(Files.readAllBytes(path), StandardCharsets.UTF_8)
                .lines()
                .toList();
    }
}
