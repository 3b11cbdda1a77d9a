package io.mobula.node;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.Sigterm;
import io.mobula.code.CommonPoolThreads;
import io.mobula.config.ConfigSources;
import io.mobula.config.MobulaConfig;
import io.mobula.core.message.Demand;
import io.mobula.system.LazyLogger;
import io.mobula.system.Signals;
import io.mobula.system.Threads;
import io.mobula.warmup.WarmUp;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** The main class of an executor. It reads its {@link Assignment} from standard input, and exits when the node closes that pipe. */
public final class ExecutorMain {
    /** The option that gives the resources of the executor's bundle. */
    static final String CAPACITY = "--capacity";

    /** The line with which the node drains an executor that has its assignment. */
    static final String RETIRE = "retire";

    private static final int FAILED = 1;
    /** Longer than a terminated node waits for a leader. */
    private static final Duration DRAIN_WAIT = Duration.ofSeconds(15);

    private static final Duration HOOKS_LIMIT = Duration.ofSeconds(5);
    private static final Logger LOG = LazyLogger.of(ExecutorMain.class);

    private ExecutorMain() {}

    /** @param arguments {@code [--capacity AMOUNTS] [--config FILE] [--set KEY=VALUE]…}, as {@link ExecutorCommand} writes them */
    public static void main(String[] arguments) throws InterruptedException {
        CommonPoolThreads.install();
        SecretVariables.mask(System.getenv());
        InputStream pipe = System.in;
        System.setIn(InputStream.nullInputStream());
        var node = new BufferedReader(new InputStreamReader(pipe, StandardCharsets.UTF_8));
        try {
            MobulaConfig config = config(arguments);
            startHeartbeat(config);
            NodeDaemon daemon = NodeDaemon.executor(config, bundle(arguments), () -> assignment(node, config));
            Threads.daemon("mobula-node-watch").start(() -> obey(node, daemon));
            daemon.awaitStopped();
            end(daemon.declaredDead().isPresent() ? FAILED : daemon.exitCode());
        } catch (MobulaException failure) {
            if (failure.code() == ErrorCode.SESSION_CLOSED)
                System.exit(0); // a short job ends before its executor has started
            LOG.error("{}", failure.getMessage());
            System.exit(FAILED);
        }
    }

    private static void startHeartbeat(MobulaConfig config) {
        try {
            HeartbeatFile.start(config.node().dataDir());
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }

    /** Gives the shutdown hooks of libraries time to run, then ends the process even if a task still runs. */
    private static void end(int code) {
        Threads.daemon("mobula-last-resort").start(() -> {
            LockSupport.parkNanos(HOOKS_LIMIT.toNanos());
            Runtime.getRuntime().halt(code);
        });
        System.exit(code);
    }

    private static Optional<Demand> bundle(String[] arguments) {
        return arguments.length > 1 && arguments[0].equals(CAPACITY)
                ? Optional.of(ExecutorCommand.demand(arguments[1]))
                : Optional.empty();
    }

    private static MobulaConfig config(String[] arguments) {
        Optional<Path> file = Optional.empty();
        List<String> overrides = new ArrayList<>();
        for (int i = 0; i + 1 < arguments.length; i += 2) {
            switch (arguments[i]) {
                case "--config" -> file = Optional.of(Path.of(arguments[i + 1]));
                case CAPACITY -> {}
                default -> overrides.add(arguments[i + 1]);
            }
        }
        ConfigSources sources = ConfigSources.ofProcess().withOverrides(overrides);
        return MobulaConfig.load(file.map(sources::withFile).orElse(sources));
    }

    /** Waits for the assignment. An unused spare executor exits here when the pipe closes. */
    private static Assignment assignment(BufferedReader node, MobulaConfig config) {
        try {
            String line = node.ready() ? node.readLine() : readWhileWarmingUp(node, config);
            if (line == null) System.exit(0);
            return Assignment.parse(line);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    private static @Nullable String readWhileWarmingUp(BufferedReader node, MobulaConfig config) throws IOException {
        try (var _ = WarmUp.start(() -> new PracticeParts(config))) {
            return node.readLine();
        }
    }

    /** Slurm and the shutdown of a machine signal all processes at once. The node then drains this one. If it does not, the signal was meant for this process alone. */
    private static void surviveSigterm(NodeDaemon daemon) {
        try {
            Signals.handle("TERM", () -> {
                Sigterm.received();

                CompletableFuture.delayedExecutor(DRAIN_WAIT.toSeconds(), TimeUnit.SECONDS)
                        .execute(() -> {
                            if (!daemon.isDraining()) end(ExecutorExit.BY_SIGTERM);
                        });
            });
        } catch (ReflectiveOperationException noSignals) {
            LOG.warn("SIGTERM will end this executor without a drain, because its JVM cannot handle signals.");
        }
    }

    private static void obey(BufferedReader node, NodeDaemon daemon) {
        surviveSigterm(daemon);
        try {
            for (String line; (line = node.readLine()) != null; ) if (line.equals(RETIRE)) daemon.retire();
        } catch (IOException broken) {
            // A broken pipe also means that the node is gone.
        }
        daemon.close();
    }
}
