package io.mobula.cli.hosts;

import io.mobula.cli.NodeMain;
import io.mobula.cli.cluster.HostSupervisor;
import io.mobula.cli.cluster.JvmCommand;
import io.mobula.discovery.Inventory;
import io.mobula.system.CommandFailed;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The steps that bring the node of one host up, in the order of the methods. A node that runs is left running. */
final class HostStart {
    private static final String START_SCRIPT = "start";

    /** The file that names the installation from which the node runs, or has run last. */
    private static final String INSTALLATION = "installation";

    private static final String SHOWN_LOG_LINES = "5";

    private final HostShell shell;
    private final Installer installer;
    private final HostFacts facts;
    private final Installer.Plan plan;
    private final Inventory.Host host;
    private HostFacts.State state;
    private boolean hasNewSettings;

    /** Looks at the host, and fails if it cannot have a node. */
    HostStart(HostShell shell, Installer installer, Inventory before) throws IOException, InterruptedException {
        this.shell = shell;
        this.installer = installer;
        facts = shell.inspect();
        facts.requireFitForNode();
        state = facts.state();
        plan = installer.plan(shell, facts);
        String address = shell.entry()
                .address()
                .or(facts::sshAddress)
                .orElseThrow(() -> new CommandFailed(
                        "SSH does not arrive at an address that other hosts can reach. Give one with --hosts %s=ADDRESS."
                                .formatted(shell.entry().destination())));
        host = new Inventory.Host(shell.name(), shell.entry().destination(), address);
        if (facts.runs()
                && before.find(host.name())
                        .filter(known -> !known.address().equals(address))
                        .isPresent())
            throw new CommandFailed(
                    "Its node runs at another address. Stop it first, with `mobula drain` or `mobula cluster down`.");
    }

    Inventory.Host host() {
        return host;
    }

    void install() throws IOException, InterruptedException {
        if (!facts.runs()) installer.install(shell, plan);
    }

    void checkPorts(Inventory.Ports ports) throws InterruptedException {
        if (!facts.runs()) shell.run(PortCheck.command(plan.installation(), host.address(), ports));
    }

    /** The script that starts the supervisor stays on the host, so that cron can run it after a reboot. */
    void start(HostSettings settings, Inventory inventory) throws IOException, InterruptedException {
        hasNewSettings = shell.put(settings.files(inventory, host));
        if (facts.runs()) return;
        var call = new ArrayList<>(List.of("start"));
        call.addAll(JvmCommand.small().flags());
        call.addAll(List.of(HostSupervisor.class.getName(), NodeMain.class.getName(), host.name()));
        String script = HostShell.script(facts.folder().toString(), List.of(call));
        shell.put(Map.of(INSTALLATION, plan.installation().text(), START_SCRIPT, script));
        shell.run(List.of("sh", START_SCRIPT));
    }

    /** Looks whether the node has joined. Fails with its log if it has ended, or has not joined within the limit. */
    void poll(Duration waited, Duration limit) throws InterruptedException {
        if (hasJoined()) return;
        state = shell.inspect().state();
        if (state == HostFacts.State.STOPPED)
            throw new CommandFailed("It has ended. %s/logs/supervisor.log says:%n%s"
                    .formatted(shell.place(), shell.run(List.of("cat", "logs/supervisor.log"))));
        if (hasJoined() || waited.compareTo(limit) < 0) return;
        String log = "logs/" + host.name() + ".log";
        throw new CommandFailed("It has not joined within %d s, and keeps trying. The end of %s/%s:%n%s"
                .formatted(
                        limit.toSeconds(), shell.place(), log, shell.run(List.of("tail", "-n", SHOWN_LOG_LINES, log))));
    }

    boolean hasJoined() {
        return state == HostFacts.State.JOINED;
    }

    boolean isStopped() {
        return !facts.runs();
    }

    boolean runsAnotherBuild() {
        return facts.runs() && !facts.installation().equals(Optional.of(plan.installation()));
    }

    /** The command that the user must still run, because the node was left running. */
    Optional<String> advice() {
        if (!facts.runs()) return Optional.empty();
        if (runsAnotherBuild())
            return Optional.of(
                    host.name()
                            + " runs another build of Mobula. `mobula cluster upgrade` gives it this one, and the present settings.");
        return hasNewSettings
                ? Optional.of(host.name()
                        + " still runs with its old settings. `mobula cluster restart --rolling` applies the new ones.")
                : Optional.empty();
    }
}
