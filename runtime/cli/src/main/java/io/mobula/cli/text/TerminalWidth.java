package io.mobula.cli.text;

import io.mobula.api.spi.ThisProgram;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;

/** Finds the number of columns of the terminal. */
final class TerminalWidth {
    private static final int MIN_COLUMNS = 40;
    private static final int MAX_COLUMNS = 1_000;
    private static final long LIMIT_MILLIS = 500;

    private TerminalWidth() {}

    /** The value of the variable {@code COLUMNS}, else the answer of {@code stty size}. */
    static OptionalInt of(Map<String, String> environment) {
        OptionalInt told = columns(environment.getOrDefault("COLUMNS", ""));
        return told.isPresent()
                ? told
                : ThisProgram.terminal().map(TerminalWidth::asked).orElse(told);
    }

    private static OptionalInt asked(Path terminal) {
        try {
            Process stty = new ProcessBuilder("stty", "size")
                    .redirectInput(terminal.toFile())
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            if (!stty.waitFor(LIMIT_MILLIS, TimeUnit.MILLISECONDS)) {
                stty.destroyForcibly();
                return OptionalInt.empty();
            }
            String answer = new String(stty.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            return columns(answer.substring(answer.lastIndexOf(' ') + 1)); // the answer is "rows columns"
        } catch (IOException noStty) {
            return OptionalInt.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return OptionalInt.empty();
        }
    }

    /** Parses the number of columns. Empty if it is 0, which terminals report if they do not know it, or too small for any table. */
    static OptionalInt columns(String text) {
        if (!text.strip().matches("\\d{1,4}")) return OptionalInt.empty();
        int columns = Integer.parseInt(text.strip());
        return columns < MIN_COLUMNS || columns > MAX_COLUMNS ? OptionalInt.empty() : OptionalInt.of(columns);
    }
}
