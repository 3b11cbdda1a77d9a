package io.mobula.cli;

import io.mobula.api.ConnectOptions;
import io.mobula.api.spi.ProjectName;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.cluster.Tokens;
import io.mobula.cli.job.Target;
import io.mobula.cli.slurm.SlurmFolder;
import io.mobula.credential.JobToken;
import io.mobula.discovery.SupervisorState;
import io.mobula.ssh.Tunnels;
import io.mobula.system.CommandFailed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options {@code --address} and {@code --dir}, which say which cluster a command talks to. */
public sealed class TargetOption permits ProjectTargetOption {
    @Mixin
    private FolderOption folder;

    @Option(
            names = "--address",
            paramLabel = "ADDRESS",
            description =
                    "Address of any node: host:port or unix:/path; of several, separated by commas, the first that answers is used. Default: MOBULA_ADDRESS, else the cluster or the node that runs from DIR.")
    private Optional<String> address = Optional.empty();

    public Target target() {
        ClusterFolder chosen = folder.folder();
        return new Target(
                addressIn(chosen),
                JobToken.find(System.getenv()).map(JobToken::redeem).orElseGet(() -> Tokens.read(chosen.token())),
                variable("MOBULA_CA").map(Path::of).or(chosen::ca),
                project(),
                Tunnels.of(chosen.dir()));
    }

    /** The chosen project; empty for a command about the whole cluster. */
    Optional<ProjectName> project() {
        return Optional.empty();
    }

    private ConnectOptions inProject(ConnectOptions options) {
        return project().map(name -> options.withProject(name.text())).orElse(options);
    }

    public ClusterFolder folder() {
        return folder.folder();
    }

    /** The options for a session with the cluster. */
    ConnectOptions connectOptions() {
        Target target = target();
        return inProject(
                ConnectOptions.to(target.address()).withToken(target.token()).withDirectory(folder().dir()));
    }

    /** The options for an embedded session in the folder. */
    ConnectOptions embedded() {
        return inProject(ConnectOptions.embedded().withDirectory(folder().dir()));
    }

    /** Whether an address is given, or a cluster runs from the folder. */
    boolean hasCluster() {
        return findAddress(folder()).isPresent();
    }

    private Optional<String> findAddress(ClusterFolder chosen) {
        return address.or(() -> variable("MOBULA_ADDRESS"))
                .or(() -> SupervisorState.read(chosen).map(SupervisorState::livingAddress))
                .or(chosen::hostsAddress)
                .or(new SlurmFolder(chosen)::runningAddress)
                .or(() -> ownNode(chosen));
    }

    /** The address of the node that {@code mobula node} runs on this machine, if its settings can be found. */
    private static Optional<String> ownNode(ClusterFolder chosen) {
        return variable("MOBULA_CONFIG")
                .map(Path::of)
                .or(() -> Optional.of(chosen.dir().resolve("node.conf")))
                .filter(Files::isReadable)
                .map(file -> NodeRun.settings(Optional.of(file), List.of()).node())
                .flatMap(node -> node.port() == 0
                        ? node.unixSocket().map(socket -> "unix:" + socket)
                        : Optional.of(node.address()));
    }

    private String addressIn(ClusterFolder chosen) {
        return findAddress(chosen).orElseThrow(() -> noAddress(chosen));
    }

    private static CommandFailed noAddress(ClusterFolder chosen) {
        if (Files.exists(chosen.hosts()))
            return new CommandFailed(
                    "The cluster on the hosts of %s is not up. Start it with `mobula cluster up`. To work on this machine instead, set MOBULA_DIR to another folder."
                            .formatted(chosen.dir()));
        if (Files.exists(chosen.slurmClaims())) return new SlurmFolder(chosen).noCluster();
        boolean ofOtherMachines = chosen.ca().isPresent() && chosen.size().isEmpty();
        return ofOtherMachines
                ? new CommandFailed(
                        "No address was given, and %s has no node.conf. Pass the address of a node with --address or MOBULA_ADDRESS, or the settings of this machine's node with MOBULA_CONFIG."
                                .formatted(chosen.dir()))
                : CommandFailed.noCluster(
                        "No cluster runs from %s, and no address was given. Start a cluster with `mobula cluster up`, or pass the address of a node with --address."
                                .formatted(chosen.dir()));
    }

    private static Optional<String> variable(String name) {
        return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isEmpty());
    }
}
