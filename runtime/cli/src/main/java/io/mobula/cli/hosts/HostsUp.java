package io.mobula.cli.hosts;

import io.mobula.api.spi.ShellWords;
import io.mobula.cli.StatusSource;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.cluster.ClusterReport;
import io.mobula.cli.cluster.HostSupervisor;
import io.mobula.cli.cluster.LastOptions;
import io.mobula.cli.cluster.StoredWorkWait;
import io.mobula.cli.text.Console;
import io.mobula.cli.text.Table;
import io.mobula.cli.text.Table.Column;
import io.mobula.discovery.Inventory;
import io.mobula.report.ClusterStatus;
import io.mobula.ssh.Tunnels;
import io.mobula.system.CommandFailed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Carries out {@code mobula cluster up} for a cluster on hosts. */
public final class HostsUp {
    private static final Duration JOIN_LIMIT = Duration.ofMinutes(2);
    private static final Duration POLL_EVERY = Duration.ofMillis(500);
    private static final String CONTINUE =
            "Fix the cause, then run the same command again. It continues where it has stopped.";

    private final HostsRequest request;
    private final ClusterFolder folder;
    private final Console console;
    private final HostSettings settings;
    private final Inventory before;
    private final Map<HostShell, HostStart> starts = new ConcurrentHashMap<>();

    /** Creates the cluster's folder if it is new, and checks the request. Contacts no host. */
    public HostsUp(HostsRequest request, Console console) {
        this.request = request;
        this.console = console;
        folder = request.folder();
        folder.initialiseIfNew();
        settings = request.settings();
        before = request.inventory(settings);
    }

    /** Frees the folder of a stopped cluster of this machine, and refuses that of any other kind. */
    public static void makeRoom(ClusterFolder folder, Console console) {
        String remedy = "the hosts a folder of their own, for example with `export MOBULA_DIR=~/lab`.";
        if (Files.exists(folder.slurmClaims()) || Files.exists(folder.dir().resolve(HostSupervisor.SETTINGS)))
            throw new CommandFailed(
                    folder.dir() + " has a node of another cluster, or a cluster in Slurm. Give " + remedy);
        if (folder.size().isEmpty()) return;
        if (folder.runningAddress().isPresent())
            throw new CommandFailed("A cluster runs on this machine from " + folder.dir()
                    + ". Stop it with `mobula cluster down`, or give " + remedy);
        Path aside = folder.moveAside().dir();
        console.line(
                "  The hosts get a new cluster. That of this machine has moved, with its runs, secrets and settings.");
        console.line(
                "  To use it again: export MOBULA_DIR=" + ShellWords.quote(aside.toString()) + "; mobula cluster up");
    }

    /** Lets cron start each node after a reboot of its host, until {@code cluster down}. */
    public void startAtBoot() throws InterruptedException {
        try (var group = new HostGroup(folder, request.allHosts(before))) {
            group.logIn();
            group.each("add the node to the crontab", host -> host.run(List.of("at_boot", "yes")));
            group.requireNoFailure(CONTINUE);
        }
        console.line("  Each host starts its node after a reboot, until `mobula cluster down`.");
    }

    public void run(StatusSource status, StoredWorkWait stored) throws InterruptedException {
        settings.onHost().notes().forEach(note -> console.line("  " + note));
        try (var group = new HostGroup(folder, request.allHosts(before))) {
            Inventory inventory = prepare(group);
            start(group, inventory);
            LocalAccess.open(folder, inventory, hosts(group), settings.onHost());
            ClusterStatus cluster = status.status(folder.target(inventory.address()));
            Optional<String> missing = isNew() ? Optional.empty() : stored.await(folder, inventory.address(), console);
            report(group, cluster, missing);
            group.requireNoFailure(CONTINUE + " `mobula cluster down --hosts HOST` removes a host that is lost.");
            StoredWorkWait.requireNothing(missing);
        }
    }

    /** Checks the hosts and copies Mobula. Until that has worked, the user may still choose other hosts and ports. */
    private Inventory prepare(HostGroup group) throws InterruptedException {
        var installer = new Installer(console);
        group.logIn();
        step(group, "use the host", host -> starts.put(host, new HostStart(host, installer, before)));
        var _ = before.with(hosts(group)); // refuses two names of one machine before the long copy
        requireOneBuild();
        step(group, "copy Mobula", host -> starts.get(host).install());
        step(group, "open the node's ports", host -> starts.get(host).checkPorts(before.ports()));
        Inventory inventory = before.with(hosts(group));
        settings.certify(inventory);
        new LastOptions(folder).save(request.cpus(), request.overrides());
        inventory.write(folder);
        return inventory;
    }

    /** A node of a later release would migrate its data, and could then neither join the others nor go back. */
    private void requireOneBuild() {
        if (starts.values().stream().noneMatch(HostStart::isStopped)) return;
        for (HostStart start : starts.values())
            if (start.runsAnotherBuild())
                throw new CommandFailed(
                        "%s runs another build of Mobula, so no node was started. Use the `mobula` of that build, or first run `mobula cluster upgrade`."
                                .formatted(start.host().name()));
    }

    private void start(HostGroup group, Inventory inventory) throws InterruptedException {
        step(group, "keep the node after a logout", this::linger);
        step(group, "start the node", host -> starts.get(host).start(settings, inventory));
        long startNanos = System.nanoTime();
        if (!haveJoined(group)) console.line("  Waiting for the nodes to join the cluster");
        while (!haveJoined(group)) {
            Thread.sleep(POLL_EVERY);
            Duration waited = Duration.ofNanos(System.nanoTime() - startNanos);
            step(group, "start the node", host -> starts.get(host).poll(waited, JOIN_LIMIT));
        }
    }

    private void linger(HostShell host) throws InterruptedException {
        String outcome = host.ask(List.of("linger")).get("linger");
        if (outcome == null) return;
        String text = switch (outcome) {
            case "enabled" ->
                "lingering is on, so that the node and its shared memory outlast a logout. `loginctl disable-linger` there undoes this";
            case "without-scope" ->
                "lingering is on, but `systemd-run --user --scope` fails there. If its logind has KillUserProcesses=yes, the node ends with this login";
            default ->
                "a logout may end the node, or delete the shared memory of tasks. Ask its administrator to run `loginctl enable-linger` for your user";
        };
        console.line("  " + host.name() + ": " + text);
    }

    /** A new cluster needs all its hosts. An existing one must be able to start without a lost host, so it needs only a majority of its control nodes. */
    private void step(HostGroup group, String aim, HostGroup.Step step) throws InterruptedException {
        group.each(aim, step);
        long control = group.healthy().stream()
                .map(HostShell::name)
                .filter(before.control()::contains)
                .count();
        if (isNew() || control <= before.control().size() / 2) group.requireNoFailure(CONTINUE);
    }

    private boolean isNew() {
        return before.hosts().isEmpty();
    }

    private boolean haveJoined(HostGroup group) {
        return group.healthy().stream().map(starts::get).allMatch(HostStart::hasJoined);
    }

    private List<Inventory.Host> hosts(HostGroup group) {
        return group.healthy().stream().map(starts::get).map(HostStart::host).toList();
    }

    private void report(HostGroup group, ClusterStatus cluster, Optional<String> missing) {
        // The status may still list the node of a host that has failed.
        List<String> addresses = hosts(group).stream().map(before::address).toList();
        double cpus = cluster.nodes().stream()
                .filter(node -> addresses.contains(node.address()))
                .mapToDouble(ClusterStatus.Node::cpusTotal)
                .sum();
        ClusterReport.printHeading(addresses.size(), cpus, missing, console);
        var table = new Table(Column.text("NODE"), Column.text("ADDRESS"), Column.text("ROLE"), Column.text("FOLDER"));
        for (HostShell host : group.healthy()) {
            String role = before.control().contains(host.name()) ? "control" : "worker";
            table.row(host.name(), before.address(starts.get(host).host()), role, host.place());
        }
        table.print(console);
        console.line("");
        for (HostShell host : group.healthy())
            starts.get(host).advice().ifPresent(advice -> console.line("  " + advice));
        console.line("  Programs and commands on this machine now use the cluster%s. `mobula ui` opens its dashboard."
                .formatted(Tunnels.of(folder.dir()).isPresent() ? ", through SSH tunnels" : ""));
        ClusterReport.printFolder(folder, console);
    }
}
