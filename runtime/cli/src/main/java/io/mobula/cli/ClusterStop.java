package io.mobula.cli;

import io.mobula.cli.cluster.ClusterDown;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "down",
        description = {
            "Stop the cluster that was started with `mobula cluster up`.",
            "",
            "Stops all nodes and returns when they have ended. The cluster's data stays in DIR, and the next `mobula cluster up` continues with it."
        })
final class ClusterStop extends Subcommand implements Callable<Integer> {
    @Mixin
    private FolderOption folder;

    @Override
    public Integer call() throws InterruptedException {
        ClusterDown.stop(folder.folder(), console);
        return Main.OK;
    }
}
