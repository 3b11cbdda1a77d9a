package io.mobula.cli.cluster;

import io.mobula.config.ConfigSources;
import io.mobula.config.MobulaConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalInt;

/** Prepares the folder of a cluster as {@code cluster up} does, but starts nothing. */
public final class PlannedNodes {
    private PlannedNodes() {}

    /** Writes the settings of nodes with two CPUs, and returns their addresses. */
    public static List<String> write(ClusterFolder folder, int nodes, int controlNodes) {
        folder.initialiseIfNew();
        MobulaConfig base = MobulaConfig.load(ConfigSources.none().withFile(folder.conf()));
        return new ClusterPlanner(folder, base)
                .plan(nodes, OptionalInt.of(controlNodes), OptionalDouble.of(2)).stream()
                        .map(NodePlan::address)
                        .toList();
    }

    public static Path settings(ClusterFolder folder, String node) {
        return folder.nodeConf(node);
    }
}
