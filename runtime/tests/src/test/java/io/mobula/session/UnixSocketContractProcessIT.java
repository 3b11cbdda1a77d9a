package io.mobula.session;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;

/** The contract on the connections that a cluster on one machine has by default. */
@Tag("slow")
class UnixSocketContractProcessIT extends MobulaContract {
    private LocalCluster cluster;

    @Override
    void startCluster() throws Exception {
        var place = new ClusterFolder(Files.createTempDirectory("mobula-contract"));
        cluster = LocalCluster.start(place, 2, 1, MobulaContractProcessIT.SETTINGS);
    }

    @Override
    void stopCluster() throws IOException {
        cluster.close();
    }

    @Override
    ConnectOptions options() {
        return cluster.options();
    }

    @Override
    public Mobula another() {
        return Mobula.connect(options());
    }
}
