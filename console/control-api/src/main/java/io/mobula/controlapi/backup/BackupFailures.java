package io.mobula.controlapi.backup;

import io.mobula.system.CommandFailed;
import io.mobula.system.FileErrors;
import java.io.IOException;

/** Describes failures of backups. */
final class BackupFailures {
    private BackupFailures() {}

    /** The message of a plain {@code IOException} is written for users, and needs no class name. */
    static String reason(IOException failure) {
        return failure.getClass() == IOException.class
                ? String.valueOf(failure.getMessage())
                : FileErrors.reason(failure);
    }

    static CommandFailed of(String what, IOException failure) {
        return new CommandFailed(what + ": " + reason(failure) + ".", failure);
    }
}
