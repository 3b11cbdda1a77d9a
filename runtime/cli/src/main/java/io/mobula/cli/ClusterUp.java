package io.mobula.cli;

import io.mobula.cli.cluster.BackgroundUp;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.cluster.ClusterRun;
import io.mobula.cli.cluster.DiskCheck;
import io.mobula.cli.cluster.LastOptions;
import io.mobula.cli.cluster.StoredWork;
import io.mobula.cli.cluster.StoredWorkWait;
import io.mobula.cli.cluster.UpRequest;
import io.mobula.cli.control.TimeOption;
import io.mobula.cli.hosts.HostEntry;
import io.mobula.cli.hosts.HostsRequest;
import io.mobula.cli.hosts.HostsUp;
import io.mobula.cli.slurm.SlurmFolder;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "up",
        description = {
            "Start a cluster of several nodes on this machine, or on hosts over SSH.",
            "",
            "Each node is a JVM of its own. The command creates the cluster if DIR has none, starts the nodes, and"
                    + " returns when they have joined and stored runs and deployments answer. A supervisor process"
                    + " stays in the background and"
                    + " restarts a node that dies, at most 3 times in 60 seconds. A node that was declared dead"
                    + " is always restarted. Logs are in DIR/logs. To change"
                    + " settings for all nodes, edit DIR/cluster.conf or use --set.",
            "",
            "With --hosts, the command logs in with your ssh, copies Mobula and Java, and starts one node on each host. Programs on this machine then use that cluster. Run the command again to add a host, to start stopped nodes, or to continue after a failure. See docs/several-machines.md."
        })
final class ClusterUp extends Subcommand implements Callable<Integer> {
    private static final int DEFAULT_NODES = 3;

    @Mixin
    private FolderOption folder;

    @Option(
            names = "--hosts",
            paramLabel = "HOSTS",
            description =
                    "Linux machines, separated by commas, each as [USER@]HOST[=ADDRESS]. The other hosts reach it at ADDRESS, by default the address at which SSH arrives. DIR remembers the hosts.")
    private Optional<String> hosts = Optional.empty();

    @Option(
            names = "--at-boot",
            description = "For hosts: add a line to each crontab that starts the node after a reboot."
                    + " `mobula cluster down` removes the line.")
    private boolean startsAtBoot;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Number of nodes. Default: as many as at the last start, or 3 for a new cluster.")
    private Integer nodes;

    @Option(
            names = "--control",
            paramLabel = "N",
            description =
                    "Number of nodes that keep a replica of the control log: 1, 3 or 5. Default: as many as the cluster"
                            + " has, or 1 for a new cluster, or 3 for one of three or more hosts.")
    private Integer keepers;

    @Option(
            names = "--cpus",
            paramLabel = "C",
            description =
                    "CPUs of each node. Default: as at the last start, or the machine's CPUs divided by the number of its nodes, at least 1.")
    private Double cpus;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "A setting for every node, also at later starts. Can be repeated.")
    private List<String> overrides = List.of();

    @Option(
            names = "--unset",
            paramLabel = "KEY",
            description = "Forget an earlier --set, or with the key 'cpus' an earlier --cpus. Can be repeated.")
    private List<String> unset = List.of();

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            converter = TimeOption.class,
            description = "Longest wait for stored runs and deployments after the nodes have joined, such as 30s."
                    + " After it the command exits with 1, and the start continues. With 0s it does not wait."
                    + " Default: 2m.")
    private Duration wait = Duration.ofMinutes(2);

    @Option(names = "--foreground", description = "Run in the foreground. Ctrl-C stops the cluster.")
    private boolean foreground;

    @Option(names = "--until-stdin-ends", hidden = true)
    private boolean untilStdinEnds;

    @Override
    public Integer call() throws InterruptedException {
        ClusterFolder chosen = folder.folder();
        if (hosts.isPresent() || Files.exists(chosen.hosts())) startOnHosts(chosen);
        else if (startsAtBoot) throw misused("--at-boot is for a cluster on hosts. Add --hosts, or leave it out.");
        else startHere(chosen);
        return Main.OK;
    }

    private void startOnHosts(ClusterFolder chosen) throws InterruptedException {
        for (String option : List.of("--nodes", "--foreground", "--until-stdin-ends"))
            if (spec.commandLine().getParseResult().hasMatchedOption(option))
                throw misused(
                        option
                                + " does not fit a cluster on hosts, where each host runs one node in the background. Leave it out, or give a cluster on this machine another --dir.");
        List<HostEntry> named = hosts.map(HostEntry::parseAll).orElse(List.of());
        HostsUp.makeRoom(chosen, console);
        keepLastOptions(new LastOptions(chosen));
        var up = new HostsUp(new HostsRequest(chosen, named, keepers(), cpus(), overrides), console);
        up.run(services.status().get(), storedWork(chosen));
        if (startsAtBoot) up.startAtBoot();
    }

    private void startHere(ClusterFolder chosen) throws InterruptedException {
        if (nodes == null) nodes = chosen.size().orElse(DEFAULT_NODES);
        keepLastOptions(new LastOptions(chosen));
        UpRequest request = new UpRequest(
                chosen,
                nodes,
                keepers(),
                cpus(),
                overrides,
                untilStdinEnds ? UpRequest.Lifetime.UNTIL_STDIN_ENDS : UpRequest.Lifetime.UNTIL_STOPPED,
                NodeMain.class.getName(),
                List.of());
        DiskCheck.requireRoom(chosen.dir());
        new SlurmFolder(chosen).prepareLocalStart(nodes);
        StoredWorkWait stored = storedWork(chosen);
        if (foreground) {
            new ClusterRun(request, new StatusNodeCounter(services.status().get(), chosen), stored, console).run();
        } else {
            BackgroundUp.start(chosen, Main.class.getName(), foregroundArguments(chosen), stored, console);
        }
    }

    private OptionalInt keepers() {
        return keepers == null ? OptionalInt.empty() : OptionalInt.of(keepers);
    }

    private OptionalDouble cpus() {
        return cpus == null ? OptionalDouble.empty() : OptionalDouble.of(cpus);
    }

    private StoredWorkWait storedWork(ClusterFolder chosen) {
        return chosen.isInitialised() && wait.isPositive()
                ? new StoredWorkWait(ServiceLoader.load(StoredWork.class).findFirst(), wait)
                : StoredWorkWait.NONE;
    }

    private void keepLastOptions(LastOptions last) {
        last.warning(overrides, unset).ifPresent(console::line);
        List<String> settings = last.keptSettings(overrides, unset);
        var kept = new ArrayList<String>();
        OptionalDouble lastCpus = cpus == null ? last.keptCpus(unset) : OptionalDouble.empty();
        if (lastCpus.isPresent()) {
            cpus = lastCpus.getAsDouble();
            kept.add("--cpus " + BigDecimal.valueOf(cpus).stripTrailingZeros().toPlainString());
        }
        settings.forEach(setting -> kept.add("--set " + setting));
        if (!kept.isEmpty())
            console.line("  As at the last start: " + String.join(" ", kept) + " (--unset KEY forgets one)");
        overrides = Stream.concat(settings.stream(), overrides.stream()).toList();
    }

    private List<String> foregroundArguments(ClusterFolder chosen) {
        List<String> arguments = new ArrayList<>(List.of("cluster", "up", "--foreground", "--wait", "0s"));
        arguments.addAll(List.of("--dir", chosen.dir().toString(), "--nodes", nodes.toString()));
        if (keepers != null) arguments.addAll(List.of("--control", keepers.toString()));
        if (cpus != null) arguments.addAll(List.of("--cpus", cpus.toString()));
        for (String override : overrides) arguments.addAll(List.of("--set", override));
        for (String key : unset) arguments.addAll(List.of("--unset", key));
        return arguments;
    }
}
