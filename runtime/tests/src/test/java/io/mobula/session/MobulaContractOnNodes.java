package io.mobula.session;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/** The contract on two node processes, which start an executor for each job. */
abstract class MobulaContractOnNodes extends MobulaContract {
    private final List<String> settings = new ArrayList<>(List.of(
            "api.port=off",
            "executor.heap=256 MiB",
            "store.memory=512 MiB",
            "control.node-timeout=20s",
            "placement.infeasible-grace=200 ms"));

    ClusterFolder place;
    private LocalCluster cluster;

    MobulaContractOnNodes(String... furtherSettings) {
        settings.addAll(List.of(furtherSettings));
    }

    @Override
    void startCluster() throws Exception {
        place = new ClusterFolder(Files.createTempDirectory("mobula-contract"));
        cluster = LocalCluster.start(place, 2, 1, settings);
    }

    @Override
    void stopCluster() throws IOException {
        cluster.close();
    }

    @Override
    ConnectOptions options() {
        return cluster.options();
    }

    /** The cluster's folder has the token, and any certificate of an authority. */
    @Override
    public Mobula another() {
        return Mobula.connect(options());
    }
}
