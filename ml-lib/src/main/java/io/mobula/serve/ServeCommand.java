package io.mobula.serve;

import io.mobula.api.Cluster;
import io.mobula.api.spi.CommandProvider;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** The command {@code mobula serve}, which shows and removes the deployments of a cluster. */
public final class ServeCommand implements CommandProvider {
    @Override
    public String name() {
        return "serve";
    }

    @Override
    public String summary() {
        return "Show or remove what a cluster serves.";
    }

    @Override
    public List<String> usage() {
        return List.of(
                "status [--json]   show the URLs of the listeners, the deployments, their replicas and their traffic",
                "remove NAME       remove a deployment after its open requests; the last one ends the listeners, too",
                "",
                "Example: mobula serve remove mood");
    }

    @Override
    public int run(List<String> arguments, Terminal terminal) {
        if (arguments.equals(List.of("status"))) return status(terminal);
        if (arguments.size() == 2 && Set.copyOf(arguments).equals(Set.of("status", "--json"))) return json(terminal);
        if (arguments.size() == 2 && arguments.getFirst().equals("remove")) return remove(arguments.get(1), terminal);
        throw new IllegalArgumentException("Use: mobula serve status [--json], or mobula serve remove NAME");
    }

    private static int status(Terminal terminal) {
        Optional<ServeStatus> status = Serve.status(terminal.mobula());
        List<Cluster.Node> nodes = terminal.mobula().cluster().nodes();
        for (URI uri : Listener.uris(terminal.mobula()))
            terminal.out().println("Listener " + uri + remark(uri.getHost(), nodes));
        terminal.out().print(status.map(ServeStatus::print).orElse("Nothing is served on this cluster.\n"));
        terminal.out().flush();
        return 0;
    }

    private static String remark(@Nullable String host, List<Cluster.Node> nodes) {
        if (host == null || !ListenHosts.isNetwork(nodes)) return "";
        if (ListenHosts.isLoopback(host)) return "  (only for programs on its node; `mobula actors` names the node)";
        return ListenHosts.owner(host, nodes).isEmpty() ? "  (no node with this address is up)" : "";
    }

    /** The output of {@code status --json}. */
    private record Report(List<URI> listeners, List<ServeStatus.DeploymentStatus> deployments) {}

    private static int json(Terminal terminal) {
        var report = new Report(
                Listener.uris(terminal.mobula()),
                Serve.status(terminal.mobula()).map(ServeStatus::deployments).orElse(List.of()));
        terminal.out()
                .println(JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(report));
        terminal.out().flush();
        return 0;
    }

    private static int remove(String name, Terminal terminal) {
        List<String> names = Serve.status(terminal.mobula()).stream()
                .flatMap(status -> status.deployments().stream())
                .map(ServeStatus.DeploymentStatus::name)
                .toList();
        if (!names.contains(name)) {
            terminal.err()
                    .println("No deployment on this cluster has the name " + name + ". "
                            + (names.isEmpty()
                                    ? "The cluster has no deployments."
                                    : "Deployments: " + String.join(", ", names) + "."));
            terminal.err().flush();
            return 1;
        }
        try (Serve serve = Serve.on(terminal.mobula())) {
            serve.remove(name);
        }
        terminal.out().println("Removed " + name + ".");
        terminal.out().flush();
        return 0;
    }
}
