package io.mobula.run.cli;

import io.mobula.api.Mobula;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.command.CommandProvider;
import io.mobula.run.record.DryStart;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import tools.jackson.databind.json.JsonMapper;

/**
 * The output of a command, and its choice between a cluster and the folder of embedded programs.
 *
 * @param isLocal whether the user has asked for the folder
 */
public record Console(CommandProvider.Terminal terminal, boolean isLocal) {
    /**
     * Connects to the cluster, or to the folder of embedded programs if there is no cluster.
     *
     * @param things what the command shows, in the plural
     */
    public Mobula connect(String things) {
        if (!isLocal && !terminal.hasCluster())
            warn("(No cluster is running; using the " + things + " of embedded programs.)");
        return isLocal || !terminal.hasCluster() ? terminal.embedded() : terminal.mobula();
    }

    /** This console, but local if there is no cluster. So {@link #connect} does not warn. */
    public Console orLocal() {
        return new Console(terminal, isLocal || !terminal.hasCluster());
    }

    /** Prints one line without control characters to standard error. */
    public void warn(String line) {
        terminal.err().println(PrintableText.of(line));
        terminal.err().flush();
    }

    /** Prints one line without control characters. */
    public void print(String line) {
        terminal.out().println(PrintableText.of(line));
        terminal.out().flush();
    }

    /**
     * Prints what the action would run, and lets it change nothing. Returns its exit code if it ends before a start.
     *
     * @param ifChanged see {@link DryStart#of}
     */
    public int printDryRun(Optional<String> ifChanged, IntSupplier action) {
        var exitCode = new AtomicInteger();
        DryStart.of(ifChanged, () -> exitCode.set(action.getAsInt())).forEach(this::print);
        return exitCode.get();
    }

    public void printJson(Object report) {
        terminal.out()
                .println(JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(report));
        terminal.out().flush();
    }

    public void table(List<String> titles, List<List<String>> rows) {
        terminal.table(titles, rows);
        terminal.out().flush();
    }
}
