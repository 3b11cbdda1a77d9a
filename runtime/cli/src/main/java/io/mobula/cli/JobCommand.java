package io.mobula.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.command.CommandOutcome;
import io.mobula.cli.text.Console;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A command that a submitted job runs for a program. It travels as JSON in a variable, so no shell reads its words,
 * and the job's output ends with its {@link OutcomeJson outcome}.
 *
 * @param input the text of its standard input
 * @param inputFile a file with that text, which is deleted before the command begins
 * @param printsResult false if the outcome has all that the command would print to standard output
 */
public record JobCommand(
        List<String> arguments, Optional<String> input, Optional<String> inputFile, boolean printsResult) {
    public static final String VARIABLE = "MOBULA_COMMAND";

    /** Begins the last line of a job that has started a run. */
    public static final String STARTED = "Started run ";

    /** The node replaces {@code $NAME} in a job's variables, so the value has JSON's escape for that character. */
    public String toVariable() {
        return OutcomeJson.MAPPER.writeValueAsString(this).replace("$", "\\u0024");
    }

    public static void main(String[] unused) throws IOException {
        String json = Objects.requireNonNull(System.getenv(VARIABLE), VARIABLE + " is not set");
        Main.logAsDaemon();
        System.exit(OutcomeJson.MAPPER.readValue(json, JobCommand.class).run(Console.system(System.getenv())));
    }

    private int run(Console console) throws IOException {
        System.setProperty("mobula.job.name", "mobula " + arguments.getFirst()); // as lists name other commands
        if (input.isPresent()) System.setIn(new ByteArrayInputStream(input.get().getBytes(UTF_8)));
        if (inputFile.isPresent()) {
            System.setIn(new ByteArrayInputStream(Files.readAllBytes(Path.of(inputFile.get()))));
            Files.delete(Path.of(inputFile.get()));
        }
        PrintWriter out = printsResult ? console.out() : new PrintWriter(Writer.nullWriter());
        var outcome = new CommandOutcome();
        int exitCode = Main.run(
                Services.installed(),
                new Console(out, console.err(), console.styling(), console.width()),
                outcome,
                arguments);
        OutcomeJson.lines(outcome.fields()).forEach(console::line);
        outcome.fields().run().ifPresent(id -> console.line(STARTED + id));
        return exitCode;
    }
}
