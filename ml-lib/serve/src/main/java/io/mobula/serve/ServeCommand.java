package io.mobula.serve;

import io.mobula.api.Cluster;
import io.mobula.api.spi.command.CommandProvider;
import io.mobula.run.cli.ActionCommand;
import io.mobula.run.cli.Actions;
import io.mobula.serve.cli.ServeAccess;
import io.mobula.serve.cli.ServeActions;
import io.mobula.serve.monitor.DeploymentDetails;
import io.mobula.serve.monitor.RolloutDetails;
import io.mobula.serve.routing.ListenHosts;
import io.mobula.serve.util.RetriedCalls;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The command {@code mobula serve}, which shows and changes the deployments of a cluster.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Javadoc knows the tag
public final class ServeCommand extends ActionCommand {
    public ServeCommand() {
        super("serve", "Show or change what a cluster serves.");
    }

    @Override
    protected Actions<?> actions() {
        return Actions.of(
                this, ServeActions.class, console -> new ServeActions(console, new Access(console.terminal())));
    }

    private record Access(CommandProvider.Terminal terminal) implements ServeAccess {
        @Override
        public Optional<RolloutDetails> rollout(String name) {
            return terminal.mobula()
                    .withNamespace(Serve.NAMESPACE)
                    .find(Controller.class, Controller.NAME)
                    .flatMap(controller -> RetriedCalls.get(() -> controller.call(c -> c.details(name))))
                    .map(DeploymentDetails::rollout);
        }

        @Override
        public Map<Long, String> models(String name) {
            return ModelPins.kept(terminal.mobula(), name);
        }

        @Override
        public List<URI> listeners() {
            return Listener.uris(terminal.mobula());
        }

        @Override
        public String remark(URI listener, List<Cluster.Node> nodes) {
            String host = listener.getHost();
            if (host == null || !ListenHosts.isNetwork(nodes)) return "";
            if (ListenHosts.isLoopback(host))
                return "  (only for programs on its node; `mobula actors` names the node)";
            return ListenHosts.owner(host, nodes).isEmpty() ? "  (no node with this address is up)" : "";
        }

        @Override
        public String text(ServeStatus status, Function<String, List<String>> remarks) {
            return status.print(remarks);
        }

        @Override
        public OpenFile open(Path path) throws IOException {
            var file = new DeploymentFile(path);
            return new OpenFile(
                    file.names(), names -> file.deploy(names, terminal), names -> file.run(names, terminal), file);
        }
    }
}
