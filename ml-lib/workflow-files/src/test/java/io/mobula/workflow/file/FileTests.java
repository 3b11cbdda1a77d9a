package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.api.spi.command.CommandProvider;
import io.mobula.workflow.RunsCommand;
import io.mobula.workflow.Workflow;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.io.TempDir;

/** A folder for workflow files, and the command that reads them. */
abstract class FileTests {
    record Printed(int exitCode, String out, String err, List<Path> offered) {}

    private record TextTerminal(PrintWriter out, PrintWriter err, Supplier<Mobula> session, List<Path> offered)
            implements CommandProvider.Terminal {
        @Override
        public void table(List<String> titles, List<List<String>> rows) {}

        @Override
        public void offer(Path folder) {
            offered.add(folder);
        }

        @Override
        public Mobula mobula() {
            return session.get();
        }
    }

    @TempDir
    Path folder;

    Path write(String name, String text) {
        try {
            return Files.writeString(folder.resolve(name), text);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    Workflow<Map<String, Object>, Object> load(String text) {
        return WorkflowFile.load(write("w.yaml", text));
    }

    /** The messages, without the folder. */
    String mistakes(Path file) {
        return assertThrows(WorkflowFileException.class, () -> WorkflowFile.load(file))
                .getMessage()
                .replace(folder + "/", "");
    }

    /** Runs {@code mobula apply}, {@code mobula plan}, or else an action of {@code mobula workflow}. */
    static Printed command(Supplier<Mobula> session, Object... arguments) {
        Object[] rest = List.of(arguments).stream().skip(1).toArray();
        if (arguments[0].equals("apply")) return command(new FolderCommand.Apply(), session, rest);
        if (arguments[0].equals("plan")) return command(new FolderCommand.Plan(), session, rest);
        return command(new WorkflowCommand(), session, arguments);
    }

    /** {@code workflow run} for a file, or {@code runs retry --file} if the arguments begin with {@code retry}. */
    static Printed runOrRetry(Supplier<Mobula> session, Path file, String... arguments) {
        boolean isRetry = arguments.length > 0 && arguments[0].equals("retry");
        var words = new ArrayList<Object>(List.of(arguments));
        if (isRetry) words.addAll(List.of("--file", file));
        else words.addAll(0, List.of("run", file));
        words.add("--local");
        return command(isRetry ? new RunsCommand() : new WorkflowCommand(), session, words.toArray());
    }

    static Printed command(CommandProvider command, Supplier<Mobula> session, Object... arguments) {
        var out = new StringWriter();
        var err = new StringWriter();
        var offered = new ArrayList<Path>();
        int exitCode = command.run(
                List.of(arguments).stream().map(String::valueOf).toList(),
                new TextTerminal(new PrintWriter(out), new PrintWriter(err), session, offered));
        return new Printed(exitCode, out.toString(), err.toString(), offered);
    }

    static void assertContains(String part, String text) {
        assertTrue(text.contains(part), () -> "expected: " + part + "\nin: " + text);
    }
}
