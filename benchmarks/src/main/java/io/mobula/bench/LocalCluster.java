package io.mobula.bench;

import io.mobula.api.ConnectOptions;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.config.ApiConfig;
import io.mobula.discovery.SupervisorState;
import io.mobula.system.FileTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A cluster on this machine, started with {@code mobula cluster up} in a temporary folder. Closing it stops the nodes and deletes the folder. */
public final class LocalCluster implements AutoCloseable {
    static final String UP = "Stop it: ";

    private final ChildProcess supervisor;
    private final Path folder;

    private LocalCluster(ChildProcess supervisor, Path folder) {
        this.supervisor = supervisor;
        this.folder = folder;
    }

    /** Returns when every node is in the cluster. */
    public static LocalCluster start(int nodes, int cpus) throws IOException {
        return start(nodes, cpus, Map.of());
    }

    /**
     * @param environment extra environment variables for the nodes
     * @param more extra options for {@code mobula cluster up}
     */
    public static LocalCluster start(int nodes, int cpus, Map<String, String> environment, String... more)
            throws IOException {
        return startIn(Files.createTempDirectory("mobula-bench"), nodes, cpus, environment, more);
    }

    /** One node with all CPUs of this machine. */
    static LocalCluster oneNode() throws IOException {
        return start(1, Runtime.getRuntime().availableProcessors());
    }

    /** Starts nodes that all keep the control log, in a folder on a disk. */
    static LocalCluster startControlNodes(int nodes, int cpus) throws IOException {
        return startIn(DiskFolder.create().path(), nodes, cpus, Map.of(), "--control", Integer.toString(nodes));
    }

    static LocalCluster startIn(Path folder, int nodes, int cpus, Map<String, String> environment, String... more)
            throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "cluster",
                "up",
                "--foreground",
                "--until-stdin-ends",
                "--nodes",
                Integer.toString(nodes),
                "--cpus",
                Integer.toString(cpus),
                "--dir",
                folder.resolve("cluster").toString()));
        command.addAll(List.of(more));
        ChildProcess supervisor = ChildProcess.command(environment, command.toArray(String[]::new));
        var cluster = new LocalCluster(supervisor, folder);
        try {
            supervisor.lineWith(UP);
            return cluster;
        } catch (IOException e) {
            cluster.close();
            throw e;
        }
    }

    /** Options that connect a driver in this process. They list all nodes, because any node may be down. */
    public ConnectOptions options() {
        return ConnectOptions.to(
                        nodes().stream().map(SupervisorState.Node::address).collect(Collectors.joining(",")))
                .withDirectory(cluster().dir());
    }

    public String token() {
        try {
            return Files.readString(cluster().token()).strip();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the token of the cluster in " + folder, e);
        }
    }

    /** The address of the first node's control API. */
    String apiUrl() throws IOException {
        return Files.readString(cluster().nodeData(nodes().getFirst().name()).resolve(ApiConfig.URL_FILE))
                .strip();
    }

    /** Environment variables with which a driver finds this cluster. */
    Map<String, String> environment() {
        return Map.of(
                "MOBULA_ADDRESS",
                state().address(),
                "MOBULA_DIR",
                cluster().dir().toString());
    }

    /** The folder with all files of the cluster. */
    public Path folder() {
        return cluster().dir();
    }

    public List<SupervisorState.Node> nodes() {
        return state().nodes();
    }

    /** The supervisor's process. All other processes of the cluster are its descendants. */
    ProcessHandle process() {
        return supervisor.process();
    }

    private ClusterFolder cluster() {
        return new ClusterFolder(folder.resolve("cluster"));
    }

    private SupervisorState state() {
        return SupervisorState.read(cluster())
                .orElseThrow(() -> new IllegalStateException("The cluster in " + folder + " has ended"));
    }

    @Override
    public void close() throws IOException {
        supervisor.close();
        FileTrees.delete(folder);
    }
}
