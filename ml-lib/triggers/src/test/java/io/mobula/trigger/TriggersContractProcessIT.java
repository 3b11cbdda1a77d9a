package io.mobula.trigger;

import io.mobula.api.Mobula;
import io.mobula.cluster.TestCluster;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Tests triggers on a cluster of processes, where the server of the control API runs them. */
@Tag("slow")
@Tag("pipeline")
class TriggersContractProcessIT extends TriggersContract {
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
    Mobula connect() {
        return session;
    }

    @Override
    void disconnect() {}
}
