package io.mobula.cli.slurm;

import io.mobula.api.spi.AtomicFile;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.discovery.Contact;
import io.mobula.discovery.FolderClaim;
import io.mobula.discovery.Slurm;
import io.mobula.discovery.SupervisorLock;
import io.mobula.discovery.SupervisorState;
import io.mobula.output.JobProcesses;
import io.mobula.system.CommandFailed;
import io.mobula.system.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A cluster's folder that allocations use one after another. For any other folder, Slurm is never asked. */
public record SlurmFolder(ClusterFolder folder) {
    private static final String VALUES = "durable";
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");

    /** The address of the cluster, if it is up in an allocation. */
    public Optional<String> runningAddress() {
        return FolderClaim.runningAddress(folder);
    }

    public CommandFailed noCluster() {
        return new CommandFailed(
                "No allocation runs a cluster from %s. Start one with `mobula slurm`, or wait until it is up."
                        .formatted(folder.dir()));
    }

    public void requireNoJob() {
        claim().ifPresent(FolderClaim::requireNotHeld);
    }

    /** Lets {@code cluster up} continue where the last allocation has ended. */
    public void prepareLocalStart(int nodes) throws InterruptedException {
        Optional<FolderClaim> last = claim();
        if (last.isEmpty()) return;
        last.get().awaitEnd();
        try (var _ = SupervisorLock.take(folder)) {
            keepOnly(nodeNames(nodes));
        }
    }

    private Optional<FolderClaim> claim() {
        return FolderClaim.latest(Slurm.ofThisProcess(), folder);
    }

    static List<String> nodeNames(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> "node-" + number)
                .toList();
    }

    /** Throws if the folder has a cluster that cannot move to other machines now. */
    void requireMovable() {
        if (Files.exists(folder.hosts()))
            throw new CommandFailed(
                    "%s belongs to a cluster on hosts. Choose another folder with --dir.".formatted(folder.dir()));
        if (SupervisorState.read(folder).isPresent())
            throw new CommandFailed(
                    "`mobula cluster up` has started a cluster from %s. Run `mobula cluster down` on its machine, or choose another folder with --dir. If that cluster has crashed, delete supervisor.json."
                            .formatted(folder.dir()));
        for (Path node : list(folder.nodes()))
            if (!node.endsWith(Contact.CONTROL_NODE) && Files.exists(node.resolve("control")))
                throw new CommandFailed(
                        "%s is a control node, but on Slurm only %s can be one. Start the cluster with `mobula cluster up` and run `mobula cluster control remove`, or choose another folder with --dir."
                                .formatted(node, Contact.CONTROL_NODE));
    }

    /**
     * Moves the durable values of all other nodes to these, because both copies of a checkpoint may lie on nodes that do
     * not return. No node may run. After a crash, the next call moves the rest.
     */
    void keepOnly(List<String> nodes) {
        for (Path absent : list(folder.nodes())) {
            if (!Files.isDirectory(absent)
                    || nodes.contains(absent.getFileName().toString())) continue;
            try {
                for (Path file : list(absent.resolve(VALUES))) moveValue(file, nodes);
                for (String rest : List.of(VALUES, "spill", JobProcesses.FOLDER))
                    FileTrees.delete(absent.resolve(rest));
            } catch (IOException failed) {
                throw CommandFailed.of("Cannot move the saved values out of " + absent, failed);
            }
        }
    }

    private void moveValue(Path file, List<String> nodes) throws IOException {
        String hash = file.getFileName().toString();
        if (!HASH.matcher(hash).matches()) return; // a value that was not completely written
        String node = nodes.get(Math.floorMod(hash.hashCode(), nodes.size()));
        AtomicFile.rename(
                file,
                Files.createDirectories(folder.nodeData(node).resolve(VALUES)).resolve(hash));
    }

    private static List<Path> list(Path dir) {
        try (Stream<Path> files = Files.list(dir)) {
            return files.toList();
        } catch (NoSuchFileException none) {
            return List.of();
        } catch (IOException failed) {
            throw CommandFailed.of("Cannot read " + dir, failed);
        }
    }
}
