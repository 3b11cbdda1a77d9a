package io.mobula.tune;

import io.mobula.api.Mobula;
import io.mobula.cluster.TestCluster;
import java.io.IOException;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Tests complete sweeps on a cluster of processes. */
@Tag("slow")
class SweepContractProcessIT extends SweepContract {
    private static TestCluster cluster;
    private static Mobula session;

    @BeforeAll
    static void start() throws Exception {
        cluster = TestCluster.start(1, "api.port=off");
        session = cluster.connect();
    }

    @AfterAll
    static void stop() throws IOException {
        try {
            session.close();
        } finally {
            cluster.close();
        }
    }

    @Override
    void everywhere(Consumer<Mobula> test) {
        test.accept(session);
    }
}
