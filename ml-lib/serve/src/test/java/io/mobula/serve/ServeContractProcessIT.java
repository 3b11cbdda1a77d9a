package io.mobula.serve;

import io.mobula.api.Mobula;
import io.mobula.cluster.TestCluster;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Tests serving on a cluster of processes. The tests share a session, because each new one starts a JVM. */
@Tag("slow")
class ServeContractProcessIT extends ServeContract {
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
    void disconnect(Mobula shared) {}
}
