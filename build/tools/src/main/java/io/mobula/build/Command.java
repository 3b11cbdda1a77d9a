package io.mobula.build;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A program with its arguments, folder and variables. The methods that run it wait for its end. */
final class Command {
    /** The exit code of a program that Ctrl-C has ended. */
    private static final int INTERRUPTED = 130;

    private final ProcessBuilder builder = new ProcessBuilder(new ArrayList<>()).inheritIO();

    private Command() {}

    /** A word may be a text, a path, or a list of words. */
    static Command of(Object... words) {
        return new Command().with(words);
    }

    static boolean isOnPath(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }

    Command with(Object... words) {
        for (Object word : words) {
            if (word instanceof List<?> list) with(list.toArray());
            else builder.command().add(word.toString());
        }
        return this;
    }

    /** Lets other processes have the CPUs first. */
    Command withLowPriority() {
        builder.command().addAll(0, List.of("nice", "-n", "19"));
        return this;
    }

    Command in(Path folder) {
        builder.directory(folder.toFile());
        return this;
    }

    Command variable(String name, Object value) {
        builder.environment().put(name, value.toString());
        return this;
    }

    Command withoutVariable(String name) {
        builder.environment().remove(name);
        return this;
    }

    /** Applies to the programs that this one starts. Java looks for the program itself on its own PATH. */
    Command firstOnPath(Path folder) {
        builder.environment().merge("PATH", folder.toString(), (rest, first) -> first + File.pathSeparator + rest);
        return this;
    }

    /** Shows the output, and throws if the program fails. */
    void run() {
        require(exitCode(start()));
    }

    /** Returns the standard output without its last line break, shows the errors, and throws if the program fails. */
    String output() throws IOException {
        builder.redirectOutput(Redirect.PIPE);
        Process process = start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        require(exitCode(process));
        return output.stripTrailing();
    }

    /** Gives the reader each line of the output and of the errors. */
    boolean succeeds(Consumer<String> reader) {
        builder.redirectOutput(Redirect.PIPE).redirectErrorStream(true);
        Process process = start();
        process.inputReader(UTF_8).lines().forEach(reader);
        return exitCode(process) == 0;
    }

    /** Starts the program without input, and does not wait. Its output is added to the log. */
    Process startWithLog(Path log) {
        builder.redirectInput(new File("/dev/null"));
        builder.redirectOutput(Redirect.appendTo(log.toFile())).redirectErrorStream(true);
        return start();
    }

    private Process start() {
        Cleanup.blockIfEnding();
        try {
            return builder.start();
        } catch (IOException failed) {
            throw new Failure(failed.getMessage() + ". Is the program installed?");
        }
    }

    static boolean endsWithin(Process process, Duration time) {
        return !process.onExit()
                .completeOnTimeout(process, time.toNanos(), TimeUnit.NANOSECONDS)
                .join()
                .isAlive();
    }

    /** Waits for the end of the process. */
    static int exitCode(Process process) {
        int code = process.onExit().join().exitValue();
        if (code == INTERRUPTED) System.exit(code); // No failure is reported, and no further check begins.
        Cleanup.blockIfEnding();
        return code;
    }

    private void require(int exitCode) {
        if (exitCode != 0) throw Failure.printed(builder.command().getFirst(), exitCode);
    }
}
