package io.mobula.trigger;

import io.mobula.api.Mobula;
import io.mobula.api.spi.command.CommandProvider;
import io.mobula.run.cli.TextTerminal;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.util.List;

/** Runs a command in this JVM. */
final class Commands {
    private Commands() {}

    /** The lines of standard output, followed by one such as "exit 1" if the command fails. */
    static List<String> output(CommandProvider command, Mobula mobula, String line) {
        var text = new StringWriter();
        var terminal = new TextTerminal(new PrintWriter(text), new PrintWriter(Writer.nullWriter()), mobula);
        int exitCode = command.run(List.of(line.split(" ")), terminal);
        return (text + (exitCode == 0 ? "" : "exit " + exitCode)).lines().toList();
    }
}
