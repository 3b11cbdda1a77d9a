package io.mobula.data.plan;

import io.mobula.api.error.MobulaException;
import io.mobula.api.error.TaskFailedException;
import io.mobula.data.TableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CancellationException;

/** The private files of a write. The next attempt of the same workflow step gets the same folder. */
public interface WorkFolder {
    boolean has(String name);

    String read(String name) throws IOException;

    void write(String name, String text) throws IOException;

    /** The folder's path, if all tasks can use it as a folder of their machine. */
    Optional<Path> path();

    /** The files stay only after an interruption. After another failure, the user may repair something that no key covers. */
    static boolean outlasts(RuntimeException failure) {
        return Thread.currentThread().isInterrupted()
                || failure instanceof CancellationException
                || (failure instanceof MobulaException && !(failure instanceof TaskFailedException));
    }

    /** Runs in a task before it writes into a folder that the driver has made. */
    static void requireShared(Path folder) {
        if (Files.isDirectory(folder)) return;
        throw new TableException(
                TableException.Code.TABLE_WRITE_FAILED,
                "A task cannot find the folder " + folder + " that the program has made. Write to a folder that all"
                        + " nodes share under the same path, or to S3.");
    }
}
