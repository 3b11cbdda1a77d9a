package io.mobula.cli;

import io.mobula.api.error.MobulaException;
import io.mobula.api.resource.NodeProvider;
import io.mobula.api.spi.PrintableText;
import io.mobula.cli.cluster.StopSignal;
import io.mobula.cli.control.TimeOption;
import io.mobula.cli.job.Target;
import io.mobula.cli.slurm.SlurmFolder;
import io.mobula.cli.slurm.SlurmNodeProvider;
import io.mobula.system.CommandFailed;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "autoscale",
        description = {
            "Start nodes while work waits, and drain them when they are idle.",
            "",
            "Runs until Ctrl-C or SIGTERM, and prints each decision with its reason. It counts and drains only the"
                    + " nodes of its provider. The provider `local` starts processes on this machine, with the settings"
                    + " of the first node and logs in DIR/logs; they are drained and stopped when the command ends."
        },
        footer = {"", "Example:", "", "  mobula autoscale --min 1 --max 8 --set node.cpus=2"})
final class AutoscaleCommand extends TargetedCommand {
    private static final int MOST_NODES = 1_000;
    private static final Duration LONGEST = Duration.ofDays(365);
    private static final Duration ROUND = Duration.ofSeconds(1);
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss");

    @Option(names = "--min", paramLabel = "N", description = "Smallest number of nodes. Default: 0.")
    private int min;

    @Option(names = "--max", paramLabel = "N", required = true, description = "Largest number of nodes, 1 to 1000.")
    private int max;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            defaultValue = "5s",
            converter = TimeOption.class,
            description = "Time that work waits before nodes start for it. Default: ${DEFAULT-VALUE}.")
    private Duration afterWait;

    @Option(
            names = "--idle",
            paramLabel = "TIME",
            defaultValue = "2m",
            converter = TimeOption.class,
            description = "Time that a node is idle before it is drained. Default: ${DEFAULT-VALUE}.")
    private Duration afterIdle;

    @Option(
            names = "--join-timeout",
            paramLabel = "TIME",
            converter = TimeOption.class,
            description = "Time after which a node that has not joined is stopped. Default: 5m; with slurm, 7d.")
    private Duration joinTimeout;

    @Option(
            names = "--drain-timeout",
            paramLabel = "TIME",
            defaultValue = "1m",
            converter = TimeOption.class,
            description = "Time after which a drain is cancelled. When the command ends, local nodes stop after this"
                    + " time. Default: ${DEFAULT-VALUE}.")
    private Duration drainTimeout;

    @Option(
            names = "--provider",
            paramLabel = "NAME",
            defaultValue = "local",
            description =
                    "The provider that starts the nodes: local, kubernetes, slurm or your own. Default: ${DEFAULT-VALUE}.")
    private String provider;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "A setting for the provider; for `local`, a setting of the nodes. Can be repeated.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Override
    public Integer call() throws InterruptedException {
        NodeProvider chosen = provider();
        if (joinTimeout == null) joinTimeout = chosen.joinTimeout();
        AutoscalerFactory.Limits limits = limits();
        if (chosen instanceof SlurmNodeProvider && !cluster.hasCluster())
            throw new SlurmFolder(cluster.folder()).noCluster(); // the job may still wait in the queue
        Target target = cluster.target();
        var _ = services.status().get().status(target); // a wrong address or token fails at once
        try (var stop = new StopSignal();
                NodeProvider.Pool pool = open(chosen)) {
            var rounds = Services.load(AutoscalerFactory.class).create(target, pool, limits, this::say);
            do rounds.decide(System.nanoTime());
            while (!stop.comesWithin(ROUND));
            if (pool.endsNodesOnClose()) shrink(rounds);
            return Main.OK;
        } catch (IOException failed) {
            throw new CommandFailed("The provider %s has failed: %s.".formatted(provider, failed), failed);
        }
    }

    private AutoscalerFactory.Limits limits() {
        if (max < 1 || max > MOST_NODES || min < 0 || min > max)
            throw misused("--max must be 1 to %d, and --min 0 to --max.".formatted(MOST_NODES));
        if (List.of(afterWait, afterIdle, joinTimeout, drainTimeout).stream()
                .anyMatch(time -> time.compareTo(ROUND) < 0 || time.compareTo(LONGEST) > 0))
            throw misused("Each time must be 1 second to 365 days.");
        return new AutoscalerFactory.Limits(min, max, afterWait, afterIdle, joinTimeout, drainTimeout);
    }

    private NodeProvider provider() {
        List<NodeProvider> all = ServiceLoader.load(NodeProvider.class).stream()
                .map(ServiceLoader.Provider::get)
                .toList();
        return all.stream()
                .filter(one -> one.name().equals(provider))
                .findFirst()
                .orElseThrow(() -> misused("There is no provider %s. Choose one of %s, or put its jar into dist/lib."
                        .formatted(
                                provider, all.stream().map(NodeProvider::name).toList())));
    }

    private NodeProvider.Pool open(NodeProvider chosen) throws IOException {
        try {
            return chosen.open(cluster.folder().dir(), settings);
        } catch (IllegalArgumentException refused) {
            throw misused(String.valueOf(refused.getMessage()));
        }
    }

    private void shrink(AutoscalerFactory.Rounds rounds) throws IOException, InterruptedException {
        long beganNanos = System.nanoTime();
        try {
            for (List<String> left = rounds.shrink(); !left.isEmpty(); left = rounds.shrink()) {
                if (System.nanoTime() - beganNanos >= drainTimeout.toNanos()) {
                    say("Stopping %s: the drain has timed out. Work that runs there is lost."
                            .formatted(String.join(", ", left)));
                    return;
                }
                Thread.sleep(ROUND);
            }
            say("All nodes of the autoscaler have left.");
        } catch (MobulaException silent) {
            say("Stopping the nodes without a drain: " + silent.getMessage());
        }
    }

    private void say(String sentence) {
        console.line(TIME.format(LocalDateTime.now(ZoneId.systemDefault())) + "  " + PrintableText.of(sentence));
    }
}
