package io.mobula.controlapi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.command.CommandProvider;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TokenCommandTest {
    private record RowTerminal(PrintWriter out, PrintWriter err, Mobula mobula, List<String> rows)
            implements CommandProvider.Terminal {
        @Override
        public void table(List<String> titles, List<List<String>> printed) {
            printed.forEach(row -> rows.add(row.get(0) + " " + row.get(1)));
        }

        @Override
        public boolean hasCluster() {
            return false;
        }
    }

    @Test
    void tokensAreCreatedListedAndRevoked(@TempDir Path folder) throws IOException {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder))) {
            var text = new StringWriter();
            var terminal = new RowTerminal(new PrintWriter(text), new PrintWriter(text), mobula, new ArrayList<>());
            for (String line : List.of("create a", "create --role Admin b", "create c", "revoke c", "list"))
                assertEquals(0, new TokenCommand().run(List.of(line.split(" ", -1)), terminal));
            assertEquals(
                    List.of("a viewer", "b admin"),
                    terminal.rows().stream().sorted().toList());
            for (String line : List.of("create", "create d --role boss", "list --role admin"))
                assertThrows(
                        IllegalArgumentException.class,
                        () -> new TokenCommand().run(List.of(line.split(" ", -1)), terminal));

            String file = "@" + Files.writeString(folder.resolve("name"), "b");
            assertEquals(0, new AuditCommand().run(List.of("--subject", file), terminal));
            assertTrue(text.toString().contains("no such entries"), "the argument must not be replaced by the file");
        }
    }
}
