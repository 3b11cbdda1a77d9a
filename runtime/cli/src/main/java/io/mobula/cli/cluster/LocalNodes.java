package io.mobula.cli.cluster;

import java.util.List;
import java.util.stream.Collectors;

/** The nodes of the supervisor that runs on this machine. */
public final class LocalNodes implements SupervisedNodes {
    private final ClusterFolder folder;
    private final List<SupervisorState.Node> nodes;
    private final Installation own = Installation.ofThisProcess();

    public LocalNodes(ClusterFolder folder) {
        this.folder = folder;
        nodes = state().nodes();
        if (nodes.stream().anyMatch(node -> node.installation().isEmpty()))
            throw new CommandFailed(
                    "The cluster was started by a release that cannot be upgraded while it runs. Run `mobula cluster down`, then `mobula cluster up`.");
    }

    @Override
    public List<String> names() {
        return nodes.stream().map(SupervisorState.Node::name).toList();
    }

    @Override
    public String address() {
        return nodes.stream().map(SupervisorState.Node::address).collect(Collectors.joining(","));
    }

    @Override
    public void install() {}

    @Override
    public boolean isUpgraded(String node) {
        return state().nodes().stream()
                .anyMatch(now -> now.name().equals(node) && now.installation().equals(own.id()));
    }

    @Override
    public void request(String node) {
        own.request(folder, node);
    }

    @Override
    public void withdraw(String node) {
        var _ = Installation.takeRequest(folder, node);
    }

    @Override
    public String logs(String node) {
        return folder.logs().toString();
    }

    private SupervisorState state() {
        return SupervisorState.ofRunning(folder)
                .filter(state -> state.phase() == SupervisorState.Phase.READY)
                .orElseThrow(() -> new CommandFailed(
                        "No cluster of `mobula cluster up` runs from %s. A stopped cluster is upgraded by starting it with the new release. For several machines, see docs/several-machines.md."
                                .formatted(folder.dir())));
    }
}
