package io.mobula.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The program {@code temporal}, which contains Temporal's development server.
 *
 * @param version the version of that server
 */
record TemporalServer(Path program, String version) {
    private static final CondaPackage PACKAGE =
            new CondaPackage("the Temporal CLI", "temporalio-cli", "1.7.0", "temporal", "600 MB");
    private static final Pattern SERVER_VERSION = Pattern.compile("Server ([^,) ]+)");

    private static final List<String> SETTINGS = List.of(
            "frontend.enableServerVersionCheck=false",
            // The server hands new work directly to the worker that asked for it, without its task queue.
            "system.enableEagerWorkflowStart=true",
            "system.enableActivityEagerExecution=true",
            // By default the server reads its queue 20 times a second, so that each step would wait 50 ms.
            "history.transferProcessorMaxPollRPS=10000");

    static TemporalServer find(Folders folders) throws IOException, InterruptedException {
        return find(System.getenv().getOrDefault("PATH", ""), folders.cache(), System.err::println);
    }

    /** Finds or installs the program, as {@link CondaPackage#find} does. */
    static TemporalServer find(String searchPath, Path cache, Consumer<String> progress)
            throws IOException, InterruptedException {
        Path program = PACKAGE.find(searchPath, cache, progress);
        String answer = ChildProcess.lastLineOf(List.of(program.toString(), "--version"));
        return new TemporalServer(program, PACKAGE.version(program, answer, SERVER_VERSION));
    }

    /** Starts the server on loopback, with a database that forces each commit to the disk. */
    Server start(Path folder) throws IOException, InterruptedException {
        int port = HttpLoad.freePort();
        List<String> command = new ArrayList<>(List.of(program.toString(), "server", "start-dev", "--headless"));
        command.addAll(List.of("--ip", "127.0.0.1", "--port", Integer.toString(port)));
        command.addAll(List.of("--disable-config-file", "--env-file", "none.yaml", "--db-filename", "temporal.sqlite"));
        command.addAll(List.of("--sqlite-pragma", "journal_mode=WAL", "--sqlite-pragma", "synchronous=FULL"));
        for (String setting : SETTINGS) command.addAll(List.of("--dynamic-config-value", setting));
        return Server.start(command, Map.of("TEMPORAL_VERSION_CHECK_DISABLED", "1"), folder, "Server:  ")
                .at(port);
    }
}
