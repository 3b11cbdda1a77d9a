package io.mobula.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.cli.text.Console;
import io.mobula.system.CommandFailed;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretCommandTest {
    @TempDir
    private Path dir;

    /** Checks the exit code and that the value was not printed. Returns the output. */
    private String secret(int exitCode, String... arguments) {
        var line = new ArrayList<>(List.of("secret"));
        line.addAll(List.of(arguments));
        line.addAll(List.of("--local", "--dir", dir.toString()));
        var printed = new StringWriter();
        int code = Main.run(Services.installed(), Console.plain(printed, printed), line.toArray(String[]::new));
        assertEquals(exitCode, code, printed.toString());
        assertFalse(printed.toString().contains("hunter2"), printed.toString());
        return printed.toString();
    }

    @Test
    void storesListsRekeysAndRemoves() throws IOException {
        String file = Files.writeString(dir.resolve("value"), "hunter2\n").toString();
        assertTrue(secret(0, "set", "db", "--file", file).startsWith("Stored db for the embedded programs"));
        assertTrue(secret(0, "list", "--json").contains("\"name\" : \"db\""));

        Path earlier = Files.move(dir.resolve("secrets.key"), dir.resolve("earlier.key"));
        assertTrue(secret(0, "list").contains("has another key"));
        assertTrue(secret(1, "rekey", file).contains("does not have the key of db"));
        assertTrue(secret(0, "rekey", earlier.toString()).contains("Encrypted db again"));

        secret(0, "remove", "db");
        assertTrue(secret(1, "remove", "db").contains("There is no secret db"));
        assertTrue(secret(2, "set", "a/b", "--file", file).contains("The name of a secret"));
    }

    @Test
    void refusesAValueAsAnArgumentWithoutPrintingIt() {
        for (String[] line :
                new String[][] {{"set", "db", "hunter2"}, {"set", "db=hunter2"}, {"set", "db", "--value=hunter2"}})
            assertTrue(secret(2, line).contains("cannot be an argument"));
    }

    @Test
    void readsTextOfALimitedSizeWithoutItsLastLineBreak() throws IOException {
        assertEquals(" a\nb\n", SecretInput.read(new ByteArrayInputStream(" a\nb\n\r\n".getBytes(UTF_8))));
        assertThrows(CommandFailed.class, () -> SecretInput.read(new ByteArrayInputStream(new byte[40_000])));
        assertThrows(CommandFailed.class, () -> SecretInput.read(new ByteArrayInputStream(new byte[] {-1, -1})));
    }
}
