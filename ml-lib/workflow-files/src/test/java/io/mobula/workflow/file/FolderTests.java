package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.command.CommandProvider;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Applies folders to an embedded session. */
abstract class FolderTests extends FileTests {
    /** Has one session for all projects. Its audit log may throw, which stands for a command that is killed after a change */
    record Terminal(PrintWriter out, PrintWriter err, Mobula mobula, Consumer<String> audit)
            implements CommandProvider.Terminal {
        @Override
        public void table(List<String> titles, List<List<String>> rows) {}

        @Override
        public Terminal another(Optional<ProjectName> project) {
            return this;
        }

        @Override
        public void recordChange(String operation, String subject) {
            audit.accept(operation + " " + subject);
        }
    }

    final List<String> audit = new ArrayList<>();
    Mobula mobula;

    @BeforeEach
    void connect(@TempDir Path data) {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(data));
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    Path put(String path, String text) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        return write(path, text);
    }

    /** Runs {@code apply} or {@code plan}, checks the exit code, and returns all output. */
    String run(int exitCode, String line) {
        var words = new ArrayList<>(List.of(line.split(" ", -1)));
        CommandProvider command =
                words.removeFirst().equals("apply") ? new FolderCommand.Apply() : new FolderCommand.Plan();
        words.set(0, folder.resolve(words.getFirst()).toString());
        var text = new StringWriter();
        var out = new PrintWriter(text);
        assertEquals(exitCode, command.run(words, new Terminal(out, out, mobula, audit::add)), text::toString);
        return text.toString().replace(folder + "/", "");
    }
}
