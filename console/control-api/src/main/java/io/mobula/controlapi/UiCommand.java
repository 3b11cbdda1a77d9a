package io.mobula.controlapi;

import io.mobula.api.spi.command.CommandProvider;
import io.mobula.cli.ClusterTerminal;
import io.mobula.cli.Services;
import io.mobula.config.ApiConfig;
import io.mobula.controlapi.access.Authenticator;
import io.mobula.controlapi.operation.Backend;
import io.mobula.system.CommandFailed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Option;

/** The command {@code mobula ui}. */
public final class UiCommand implements CommandProvider {
    private static final class Options {
        @Option(names = "--no-open")
        boolean noOpen;

        @Option(names = "--url")
        boolean urlOnly;

        @Option(names = "--port")
        Optional<Integer> port = Optional.empty();

        @Option(names = "--static")
        Optional<Path> files = Optional.empty();
    }

    @Override
    public String name() {
        return "ui";
    }

    @Override
    public String summary() {
        return "Open the dashboard in a browser, and log it in.";
    }

    @Override
    public List<String> usage() {
        return List.of(
                "",
                "Prints a link that logs one browser in as admin within two minutes, and opens it.",
                "Without a cluster, serves the runs of embedded programs until Ctrl-C.",
                "",
                "  --no-open         Only print the link.",
                "  --url             Only print the address of the cluster's control API, without a login.",
                "  --port N          Serve from this process on the loopback address, also with a cluster.",
                "  --static FOLDER   The same, with the dashboard's files from FOLDER, to work on them.");
    }

    @Override
    public int run(List<String> arguments, Terminal given) {
        var terminal = (ClusterTerminal) given;
        Options options = CommandOptions.parse(new Options(), arguments);
        if (options.files.filter(folder -> !Files.isDirectory(folder)).isPresent())
            throw new IllegalArgumentException(options.files.get() + " is not a folder.");
        if (options.port.filter(port -> port < 0 || port > 65_535).isPresent())
            throw new IllegalArgumentException("--port must be from 0 to 65535.");
        if (options.urlOnly) {
            if (options.port.isPresent() || options.files.isPresent())
                throw new IllegalArgumentException("--url starts no server. Leave out --port and --static.");
            terminal.out().println(ClusterDashboard.url(terminal.target()));
            terminal.out().flush();
        } else if (!terminal.hasCluster()) {
            terminal.err()
                    .println("No cluster runs, so this shows the runs of embedded programs in " + terminal.folder()
                            + ".");
            serve(new EmbeddedBackend(terminal.embedded()), Authenticator.newToken(), options, terminal);
        } else if (options.port.isPresent() || options.files.isPresent()) {
            ServerMain.hideSession();
            try (var backend = new ClusterBackend(terminal.target(), Services.installed(), terminal.folder())) {
                serve(backend, terminal.target().token(), options, terminal);
            }
        } else {
            show(ClusterDashboard.loginLink(terminal.target()), options, terminal);
        }
        return 0;
    }

    private static void serve(Backend backend, String adminToken, Options options, ClusterTerminal terminal) {
        try (ControlApi server = ControlApi.onLoopback(
                backend, adminToken, options.port.orElse(ApiConfig.DEFAULT_PORT), options.files)) {
            show(new LoginLink(server.uri(), server.newLoginCode()), options, terminal);
            terminal.err().println("Ctrl-C stops the server.");
            terminal.err().flush();
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailed("The server was interrupted.", e);
        }
    }

    private static void show(LoginLink toServer, Options options, ClusterTerminal terminal) {
        LoginLink link = terminal.chosenProject().map(toServer::in).orElse(toServer);
        terminal.out().println(link.url());
        terminal.out().flush();
        boolean opened = !options.noOpen && link.openInBrowser(terminal.folder());
        if (!opened) terminal.err().println("Open this link within two minutes. It logs one browser in.");
    }
}
