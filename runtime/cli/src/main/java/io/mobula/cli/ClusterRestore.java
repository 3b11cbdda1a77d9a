package io.mobula.cli;

import io.mobula.cli.cluster.ClusterArchive;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "restore",
        hidden = true,
        description = {
            "An earlier spelling of `mobula backup restore`.",
            "",
            "DIR must not contain a cluster. The restored cluster has the identity and the ports of the saved one."
        })
final class ClusterRestore extends Subcommand implements Callable<Integer> {
    @Mixin
    private FolderOption folder;

    @Parameters(paramLabel = "FILE", description = "The backup of a stopped cluster.")
    private Path file;

    @Override
    public Integer call() {
        ClusterArchive.restore(file, folder.folder());
        console.line("Restored the cluster, with its triggers paused. Start it with `mobula cluster up --dir %s`."
                .formatted(folder.folder().dir()));
        return Main.OK;
    }
}
