package io.mobula.run.cli;

import java.io.IOException;
import java.nio.file.FileSystemException;

/** An action could not read or write a file. The command prints only the message. */
final class FileProblem extends RuntimeException {
    private static final long serialVersionUID = 1L;

    FileProblem(IOException cause) {
        // The message of such an exception is only a path.
        super(
                cause instanceof FileSystemException plain && plain.getReason() == null
                        ? cause.toString()
                        : cause.getMessage(),
                cause);
    }
}
