package io.mobula.train;

import io.mobula.api.Mobula;
import io.mobula.cluster.TestCluster;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Runs the tests on a cluster of processes. */
@Tag("slow")
class TrainerContractProcessIT extends TrainerContract {
    private static TestCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster = TestCluster.start(1);
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    @Override
    Mobula connect() {
        try {
            return cluster.connect();
        } catch (IOException | InterruptedException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
