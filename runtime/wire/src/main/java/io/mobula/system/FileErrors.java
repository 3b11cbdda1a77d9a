package io.mobula.system;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Describes in plain words why a file operation failed. */
public final class FileErrors {
    private FileErrors() {}

    /** The reason as a clause, such as {@code /etc/mobula does not exist}. Other exceptions are shown with their class name. */
    public static String reason(IOException failure) {
        return switch (failure) {
            case NoSuchFileException missing -> missing.getFile() + " does not exist";
            case AccessDeniedException denied -> "this user has no permission for " + denied.getFile();
            case FileSystemException other
            when other.getFile() != null && other.getReason() != null -> other.getFile() + ": " + other.getReason();
            default -> failure.toString();
        };
    }
}
