package io.mobula.cli.hosts;

import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.cluster.Installation;
import io.mobula.cli.cluster.SupervisedNodes;
import io.mobula.cli.text.Console;
import io.mobula.ssh.SshConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The nodes of a cluster on hosts, each with a supervisor of its own. */
public final class HostNodes implements SupervisedNodes, AutoCloseable {
    private final Inventory inventory;
    private final Console console;
    private final HostGroup group;
    private final Map<String, Installation> installed = new ConcurrentHashMap<>();

    public HostNodes(ClusterFolder folder, Inventory inventory, Console console) {
        this.inventory = inventory;
        this.console = console;
        group = new HostGroup(folder, inventory.entries());
    }

    @Override
    public List<String> names() {
        return inventory.names();
    }

    @Override
    public String address() {
        return inventory.address();
    }

    @Override
    public void install() throws InterruptedException {
        var installer = new Installer(console);
        group.logIn();
        group.each("copy Mobula", host -> {
            Installer.Plan plan = installer.plan(host, host.inspect());
            installer.install(host, plan);
            installed.put(host.name(), plan.installation());
        });
        group.requireNoFailure("No node was upgraded. Fix the cause, then run the command again.");
    }

    @Override
    public boolean isUpgraded(String node) throws InterruptedException {
        return connected(node).inspect().installation().equals(Optional.of(installed.get(node)));
    }

    @Override
    public void request(String node) throws InterruptedException {
        connected(node)
                .put(Map.of(Installation.requestFile(node), installed.get(node).text()));
    }

    @Override
    public void withdraw(String node) throws InterruptedException {
        connected(node).run(List.of("rm", "-f", Installation.requestFile(node)));
    }

    @Override
    public String logs(String node) {
        return group.host(node).place() + "/logs";
    }

    /** A connection may have ended during the long drain of a node. */
    private HostShell connected(String node) throws InterruptedException {
        HostShell host = group.host(node);
        host.logIn(SshConnection.Prompts.NEVER);
        return host;
    }

    @Override
    public void close() {
        group.close();
    }
}
