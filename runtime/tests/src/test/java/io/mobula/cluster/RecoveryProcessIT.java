package io.mobula.cluster;

import io.mobula.api.Mobula;
import io.mobula.report.ClusterStatus;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/** Tests recovery after nodes were ended with {@code kill -9}. */
@Tag("slow")
class RecoveryProcessIT extends RecoveryContract {
    private LocalCluster cluster;

    @BeforeEach
    void take(LocalCluster shared) {
        cluster = shared;
    }

    @Override
    Mobula connect() {
        return cluster.connect();
    }

    @Override
    void kill(String node) throws Exception {
        cluster.replace(node);
    }

    @Override
    List<Long> storedBytes() throws Exception {
        return cluster.status("node-1").nodes().stream()
                .map(ClusterStatus.Node::storeUsedBytes)
                .toList();
    }
}
