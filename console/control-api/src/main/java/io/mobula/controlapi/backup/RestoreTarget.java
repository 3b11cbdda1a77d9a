package io.mobula.controlapi.backup;

import io.mobula.backup.BackupArchive;
import io.mobula.backup.RestoredNode;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.cluster.Tokens;
import io.mobula.config.ConfigSources;
import io.mobula.config.MobulaConfig;
import io.mobula.system.CommandFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/**
 * The place to which a backup is restored.
 *
 * @param folder that of a new cluster on this machine; empty if the node has its settings already
 */
record RestoreTarget(RestoredNode node, String token, Optional<ClusterFolder> folder) {
    private static final String FIRST_NODE = "node-1";

    static RestoreTarget ofFolder(ClusterFolder folder, String token) {
        if (folder.isInitialised() || Files.exists(folder.token()))
            throw new CommandFailed("%s already contains a cluster or a token. Choose a new folder with --dir."
                    .formatted(folder.dir()));
        Path data = folder.nodeData(FIRST_NODE);
        return new RestoreTarget(
                new RestoredNode(UUID.randomUUID(), FIRST_NODE, data, data.resolve("durable")),
                token,
                Optional.of(folder));
    }

    static RestoreTarget ofNode(Path settings) {
        MobulaConfig config = MobulaConfig.load(ConfigSources.ofProcess().withFile(settings));
        if (!config.control().nodes().isEmpty() && !config.control().controlNode())
            throw new CommandFailed("%s is not in control.nodes. Restore the backup on a control node."
                    .formatted(config.node().name()));
        if (config.cluster().id().isEmpty() || config.cluster().tokenFile().isEmpty())
            throw new CommandFailed("%s lacks cluster.id or cluster.token-file. Include the file cluster.conf in it."
                    .formatted(settings));
        var node = new RestoredNode(
                config.cluster().id().get(),
                config.node().name(),
                config.node().dataDir(),
                config.durable().folder());
        return new RestoreTarget(node, Tokens.read(config.cluster().tokenFile().get()), Optional.empty());
    }

    void restore(BackupArchive archive, RestoredRecords records) throws IOException {
        // With the same id, a surviving node of the saved cluster could mix its logs with the restored ones.
        if (node.cluster().equals(archive.manifest().cluster()))
            throw new IOException(
                    "a restored cluster needs a new id. Set cluster.id = %s on all nodes".formatted(UUID.randomUUID()));
        node.restore(archive, records::amend);
        folder.ifPresent(made -> made.initialise(node.cluster(), token));
    }

    String nextStep() {
        return folder.map(made -> "Start the cluster with `mobula cluster up --dir %s`.".formatted(made.dir()))
                .orElse("Start this node, and all others with empty data folders.");
    }
}
