package io.mobula.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.SecretStore;
import io.mobula.system.CommandFailed;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the value of a secret without showing it. */
final class SecretInput {
    /** Leaves room for the line break at the end. */
    private static final int MOST_BYTES = SecretStore.MOST_VALUE_BYTES + 2;

    private SecretInput() {}

    static String fromFile(Path file) {
        try (InputStream bytes = Files.newInputStream(file)) {
            return read(bytes);
        } catch (IOException failed) {
            throw CommandFailed.of("Cannot read " + file, failed);
        }
    }

    /** Asks for the value on a terminal, and otherwise reads standard input to its end. */
    @SuppressWarnings("SystemConsoleNull") // it is null if input or output is redirected
    static String fromStandardInput(String name) {
        Console terminal = System.console();
        if (terminal != null && terminal.isTerminal()) {
            char[] typed = terminal.readPassword("Value of %s: ", name);
            if (typed == null) throw new CommandFailed("No value was typed.");
            return new String(typed);
        }
        if (inputIsTerminal())
            throw new CommandFailed(
                    "The value would be shown as you type it, because the output is redirected. Run the command without that, or use --file.");
        try {
            return read(System.in);
        } catch (IOException failed) {
            throw new CommandFailed("Cannot read standard input: %s.".formatted(failed.getMessage()), failed);
        }
    }

    private static boolean inputIsTerminal() {
        try {
            return Path.of("/dev/stdin").toRealPath().toString().matches("/dev/(pts/|tty).*");
        } catch (IOException notAFile) {
            return false;
        }
    }

    static String read(InputStream input) throws IOException {
        byte[] bytes = input.readNBytes(MOST_BYTES + 1);
        if (bytes.length > MOST_BYTES)
            throw new CommandFailed("The value of a secret may have at most %d KiB. Store a key to the data instead."
                    .formatted(SecretStore.MOST_VALUE_BYTES >> 10));
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString().replaceFirst("\\r?\\n\\z", "");
        } catch (CharacterCodingException binary) {
            throw new CommandFailed(
                    "The value of a secret must be text in UTF-8. Encode binary data with Base64.", binary);
        }
    }
}
