package io.mobula.cli.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.system.FileErrors;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import org.junit.jupiter.api.Test;

class FileErrorsTest {
    @Test
    void usualFailuresAreDescribedWithoutTheNameOfTheException() {
        assertEquals("/a/token does not exist", FileErrors.reason(new NoSuchFileException("/a/token")));
        assertEquals("this user has no permission for /a", FileErrors.reason(new AccessDeniedException("/a")));
        assertEquals(
                "/a/b: No space left on device",
                FileErrors.reason(new FileSystemException("/a/b", null, "No space left on device")));
        assertEquals("java.io.IOException: Stream closed", FileErrors.reason(new IOException("Stream closed")));
    }
}
