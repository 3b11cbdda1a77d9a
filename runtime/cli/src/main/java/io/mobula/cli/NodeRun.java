package io.mobula.cli;

import io.mobula.cli.NodeStarter.RunningNode;
import io.mobula.cli.cluster.ClusterRun;
import io.mobula.cli.cluster.DiskCheck;
import io.mobula.cli.cluster.RestartBudget;
import io.mobula.cli.cluster.UpRequest.Lifetime;
import io.mobula.cli.text.Console;
import io.mobula.config.ConfigSources;
import io.mobula.config.MobulaConfig;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Runs one node in the foreground: reads its settings, starts it, and waits until it stops. */
record NodeRun(Services services, Console console) {
    /** Returns the exit code for this process when the node has stopped. */
    int run(Optional<Path> file, List<String> overrides, Lifetime lifetime) throws InterruptedException {
        MobulaConfig config = settings(file, overrides);
        config.notes().forEach(console::line);
        DiskCheck.requireRoom(config.node().dataDir());
        InputStream parent = System.in;
        System.setIn(InputStream.nullInputStream()); // tasks that read standard input find it empty instead of blocking
        try (NodeOutput output = NodeOutput.keep(config.node().dataDir());
                var shutdown = NodeShutdown.install(config.node().terminationGrace(), console);
                RunningNode node = services.nodes().get().start(config, output.log())) {
            if (lifetime == Lifetime.UNTIL_STDIN_ENDS) shutdown.startedBySupervisor(node, parent);
            else shutdown.started(node);
            console.line(config.node().name() + " (" + node.identity() + ClusterRun.NODE_IS_UP + node.address());
            node.awaitStopped();
            node.declaredDead().ifPresent(why -> console.failure(dead(config, node, why)));
            boolean startsAgain = node.restarts() || node.declaredDead().isPresent();
            return startsAgain && !shutdown.isDraining() ? RestartBudget.START_AGAIN : Main.OK;
        }
    }

    static MobulaConfig settings(Optional<Path> file, List<String> overrides) {
        ConfigSources sources = ConfigSources.ofProcess().withOverrides(overrides);
        return MobulaConfig.load(file.map(sources::withFile).orElse(sources));
    }

    private static String dead(MobulaConfig config, RunningNode node, String why) {
        return "The cluster declared %s (%s) dead: %s. Restart the node; it can join the cluster again."
                .formatted(config.node().name(), node.identity(), why);
    }
}
