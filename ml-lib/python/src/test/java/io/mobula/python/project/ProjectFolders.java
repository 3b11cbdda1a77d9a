package io.mobula.python.project;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.python.PythonException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** A folder for the files of a test. */
abstract class ProjectFolders {
    @TempDir
    Path folder;

    Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text);
    }

    static void assertRefused(Executable work, String... parts) {
        String message = assertThrows(PythonException.class, work).getMessage();
        for (String part : parts) assertTrue(message.contains(part), message);
    }
}
