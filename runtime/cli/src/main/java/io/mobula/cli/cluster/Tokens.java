package io.mobula.cli.cluster;

import io.mobula.system.CommandFailed;
import io.mobula.system.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a cluster's token from its file. */
public final class Tokens {
    private Tokens() {}

    public static String read(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException unreadable) {
            throw new CommandFailed(
                    "Cannot read the cluster's token %s: %s. Set MOBULA_TOKEN to your own token, or pass the cluster's folder with --dir or MOBULA_DIR."
                            .formatted(file, FileErrors.reason(unreadable)),
                    unreadable);
        }
    }
}
