package io.mobula.cli;

import io.mobula.cli.text.Console;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Runs several commands in one JVM, while {@code bin/make-aot} records the AOT cache of commands. The arguments are the
 * class path for nodes, and a command that runs until its standard input ends. That happens at the first line of this
 * JVM's input. Each further line is a command.
 */
public final class CommandTraining {
    private CommandTraining() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Main.logAsDaemon();
        System.setProperty("java.class.path", arguments[0]);
        var lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        Thread first = Thread.ofPlatform()
                .name("first-command")
                .unstarted(() -> run(Arrays.copyOfRange(arguments, 1, arguments.length)));
        try (var input = new PipedOutputStream()) {
            System.setIn(new PipedInputStream(input));
            first.start();
            var _ = lines.readLine();
        }
        first.join();
        lines.lines().forEach(line -> run(line.split(" ", -1)));
        System.exit(Main.OK);
    }

    private static void run(String[] command) {
        Console console = Console.system(System.getenv());
        int code = Main.run(Services.installed(), console, command);
        console.line("%s has ended with exit code %d".formatted(command[0], code));
    }
}
