package io.mobula.node;

import io.mobula.access.LoginProjects;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.system.Account;
import io.mobula.api.spi.system.ProcessVariables;
import io.mobula.apirelay.ApiListener;
import io.mobula.apirelay.ServerProcess;
import io.mobula.config.ApiConfig;
import io.mobula.config.LoginConfig;
import io.mobula.config.MonitoringConfig;
import io.mobula.config.TlsConfig;
import io.mobula.journal.JournalLog;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import io.mobula.watch.EventLog;
import io.mobula.watch.Severity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;

/** Offers the control API on a control node. No failure here stops the node. Thread safety: any thread. */
final class NodeApi implements AutoCloseable {
    private static final Logger LOG = LazyLogger.of(NodeApi.class);

    /** Named as text, because its module depends on this one, and may be missing. */
    private static final String SERVER_MAIN = "io.mobula.controlapi.ServerMain";

    private static final Duration RECORD_AGAIN_AFTER = Duration.ofSeconds(1);

    private final NodeSetup setup;
    private final ApiConfig config;
    private final EventLog events;
    private final Path urlFile;
    private final ServerProcess server;

    private volatile Optional<String> url = Optional.empty();

    /** Guarded by this. */
    private Optional<ApiListener> listener = Optional.empty();

    private volatile boolean closed;

    NodeApi(NodeSetup setup, EventLog events) {
        this.setup = setup;
        this.config = setup.config().api();
        this.events = events;
        this.urlFile = setup.config().node().dataDir().resolve(ApiConfig.URL_FILE);
        this.server = new ServerProcess(urlFile.resolveSibling("api"), this::command, this::warn);
    }

    /** The address for browsers; empty if the node does not serve. */
    Optional<String> url() {
        return url;
    }

    /** The server also runs the cluster's duties, even if the API has no port. */
    synchronized void listen(Supplier<Optional<JournalLog>> journal) {
        if (closed) return;
        boolean installed = NodeApi.class.getResource("/" + SERVER_MAIN.replace('.', '/') + ".class") != null;
        if (installed) DutyWatch.start(journal, server, pauseFile());
        try {
            if (installed && config.port().isPresent()) open(config.port().get());
            else Files.deleteIfExists(urlFile);
        } catch (IOException e) {
            warn("The control API on %s may be unavailable: %s. Check mobula.api.host and mobula.node.data-dir"
                    .formatted(config.host(), e));
        }
    }

    /** Records the {@link LoginProjects} in the background, as soon as the journal answers. */
    void recordLoginProjects(Journal journal) {
        Set<String> projects = config.login().map(LoginConfig::projects).orElse(Set.of());
        Threads.virtual("mobula-login-projects").start(() -> {
            while (!closed) {
                try {
                    new LoginProjects(journal).record(projects);
                    return;
                } catch (RuntimeException unavailable) {
                    LOG.debug("Could not record the projects of login.roles", unavailable);
                    LockSupport.parkNanos(RECORD_AGAIN_AFTER.toNanos());
                }
            }
        });
    }

    private void open(ApiConfig.Port preferred) throws IOException {
        OptionalInt previous = previousPort();
        Files.deleteIfExists(urlFile);
        listener = Optional.of(ApiListener.open(config.host(), preferred, previous, server));
        if (setup.config().monitoring().otlpEndpoint().isPresent()) server.keepRunning();
        int port = listener.get().port();
        if (preferred.chosen() && preferred.number() > 0 && port != preferred.number())
            warn("Port %d (mobula.api.port) is taken, so the control API of %s uses port %d"
                    .formatted(preferred.number(), setup.name(), port));
        String host = config.host().matches("0\\.0\\.0\\.0|\\[?::]?")
                ? setup.config().node().host()
                : config.host();
        String bracketed = host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host;
        url = Optional.of((config.tls() ? "https://" : "http://") + bracketed + ":" + port);
        LOG.info("The dashboard and the control API are at {}", url.get());
        Files.writeString(urlFile, url.get() + "\n");
    }

    private OptionalInt previousPort() {
        try {
            String known = Files.readString(urlFile).strip();
            int port = Integer.parseInt(known.substring(known.lastIndexOf(':') + 1));
            return port > 0 && port <= 65_535 ? OptionalInt.of(port) : OptionalInt.empty();
        } catch (IOException | NumberFormatException firstStart) {
            return OptionalInt.empty();
        }
    }

    /** The token is passed in the environment, because other accounts can read a process's arguments. */
    private ProcessBuilder command(Path socket) {
        var command = new ArrayList<>(ExecutorCommand.here(setup.config()).forServer(SERVER_MAIN, config.heapBytes()));
        command.addAll(List.of(
                "--socket", socket.toString(), "--pause-file", pauseFile().toString()));
        for (String origin : config.allowedOrigins()) command.addAll(List.of("--allow-origin", origin));
        if (config.tls()) {
            TlsConfig.Files files = setup.config().tls().files().orElseThrow();
            command.add("--tls");
            for (Path file : List.of(files.ca(), files.certificate(), files.key()))
                command.add(file.toAbsolutePath().toString());
        }
        MonitoringConfig monitoring = setup.config().monitoring();
        monitoring
                .otlpEndpoint()
                .ifPresent(endpoint -> command.addAll(List.of(
                        "--otlp", endpoint.toString(), monitoring.otlpInterval().toString(), setup.name())));
        config.publicUrl().ifPresent(address -> command.addAll(List.of("--public-url", address.toString())));
        config.login().ifPresent(login -> command.addAll(List.of("--login", login.toArgument())));
        var builder = new ProcessBuilder(command);
        builder.environment().putAll(JobDrivers.cluster(setup));
        builder.environment().put(ProcessVariables.TOKEN, setup.token());
        builder.environment().put("MOBULA_ADDRESS", setup.place().nearest().toString());
        setup.config()
                .executor()
                .accounts()
                .forEach((project, account) -> builder.environment().put(Account.VARIABLE_PREFIX + project, account));
        return builder;
    }

    private Path pauseFile() {
        return setup.config().node().dataDir().toAbsolutePath().normalize().resolveSibling(ApiConfig.PAUSE_FILE);
    }

    private void warn(String text) {
        LOG.warn("{}", text);
        events.add(Severity.WARNING, setup.name(), text);
    }

    @Override
    public synchronized void close() {
        closed = true;
        listener.ifPresent(ApiListener::close);
        server.close();
    }
}
