package io.mobula.workflow.cli;

import io.mobula.api.spi.SavedValue;
import io.mobula.run.cli.Console;
import io.mobula.run.exec.Debugger;
import io.mobula.run.exec.StepSearch;
import io.mobula.run.host.ProcessGroup;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StepHistory;
import io.mobula.workflow.debug.DebugJvm;
import io.mobula.workflow.debug.DebugPort;
import io.mobula.workflow.debug.DebuggedStep;
import io.mobula.workflow.debug.StepChoice;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.BindException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The action {@code mobula runs debug}. A Python function runs from this process, and Java code in a {@link DebugJvm}.
 *
 * @param givenJars empty for the code that the run has saved
 */
record DebugAction(RunReports reports, List<Path> givenJars, Optional<Integer> port) {
    private static final int USUAL_PORT = 5005;
    private static final int MAX_PORT = 65_535;

    DebugAction {
        if (port.filter(number -> number < 0 || number > MAX_PORT).isPresent())
            throw new IllegalArgumentException("--port must be from 0 to " + MAX_PORT);
    }

    /** Returns the exit code. */
    int run(String id, Optional<String> named) throws IOException, InterruptedException {
        RunStore store = reports.client().store();
        RunSummary run = store.find(reports.find(id).id()).orElseThrow().summary();
        StepHistory recorded = StepChoice.of(store, run, named);
        SavedValue code = store.commands(id).definition().classPath().saved();
        try (var scratch = ProcessGroup.open()) { // its folder is deleted even if this JVM is killed
            List<Path> jars =
                    givenJars.isEmpty() ? reports.client().storage().copyCode(code, scratch.folder()) : givenJars;
            try (var classes = JarOption.loader(jars)) {
                DebuggedStep step = DebuggedStep.find(reports.mobula(), id, recorded.path(), classes);
                boolean isPython = step.task().debugger() == Debugger.PDB;
                if (isPython && port.isPresent())
                    throw new IllegalArgumentException(
                            "Step " + recorded.path() + " runs in pdb, and --port is for a Java debugger");
                introduce(recorded, step.task());
                return isPython ? inPdb(step) : inJavaDebugger(step.task(), jars);
            }
        }
    }

    private void introduce(StepHistory recorded, StepSearch.Found task) {
        Console console = reports.console();
        console.print("Step " + recorded.path()
                + " runs again on this machine. The run does not change, but the step's own effects are real.");
        StepChoice.failure(recorded)
                .flatMap(failure -> failure.message().lines().findFirst())
                .ifPresent(line -> console.print("It had failed: " + line));
        task.warnings().forEach(warning -> console.warn("Warning: " + warning + "."));
    }

    private int inPdb(DebuggedStep step) {
        Console console = reports.console();
        console.print("In pdb, `c` continues to the exception, and `q` quits.");
        return ScopedValue.where(Debugger.PDB_TERMINAL, console.terminal()).call(() -> step.run(console::print));
    }

    private int inJavaDebugger(StepSearch.Found task, List<Path> jars) throws IOException, InterruptedException {
        Console console = reports.console();
        if (!reports.client().storage().isEmbedded())
            console.print(
                    "After a long pause of all its threads, it loses the cluster. If it needs tasks, refs or secrets, let breakpoints suspend only one thread.");
        try (Socket debugger = awaitDebugger(task)) {
            return DebugJvm.run(
                    task.context().attempt(), jars, console.terminal().sessionVariables(), debugger, Redirect.INHERIT);
        }
    }

    private Socket awaitDebugger(StepSearch.Found task) throws IOException, InterruptedException {
        Console console = reports.console();
        try (var listener = new DebugPort(port.orElse(USUAL_PORT))) {
            console.print(
                    "It waits for a Java debugger of your account. Attach your IDE, or type in another terminal:");
            console.print("  jdb -attach " + DebugPort.HOST + ":" + listener.number());
            console.print("  stop in " + task.method().ownerName() + "."
                    + task.method().name());
            console.print("  cont");
            return listener.accept();
        } catch (BindException taken) {
            throw new IllegalArgumentException(
                    "Port " + port.orElse(USUAL_PORT) + " cannot be opened: " + taken.getMessage()
                            + ". Choose another one with --port",
                    taken);
        }
    }
}
