package io.mobula.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TemporalServerTest {
    @TempDir
    Path folder;

    private TemporalServer find() throws Exception {
        return TemporalServer.find(folder.toString(), folder.resolve("cache"), _ -> {});
    }

    private Path programThatPrints(String line) throws IOException {
        Path program = Files.writeString(folder.resolve("temporal"), "#!/bin/sh\necho '" + line + "'\n");
        return Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void takesTheProgramOnThePath() throws Exception {
        Path program = programThatPrints("temporal version 1.7.0 (Server 1.31.0, UI 2.49.1)");
        assertEquals(new TemporalServer(program, "1.31.0"), find());
    }

    @Test
    void refusesAnotherProgramOfThatName() throws Exception {
        programThatPrints("a clock");
        String message = String.valueOf(assertThrows(IOException.class, this::find));
        assertTrue(message.contains("is not the Temporal CLI"), message);
    }

    @Test
    void saysWhatToInstallIfNothingIsOnThePath() {
        String message = String.valueOf(assertThrows(IOException.class, this::find));
        assertTrue(message.contains("neither 'temporal' nor 'micromamba' is on the PATH"), message);
    }
}
