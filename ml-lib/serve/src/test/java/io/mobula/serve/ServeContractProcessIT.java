package io.mobula.serve;

import io.mobula.api.Mobula;
import io.mobula.cluster.SharedTestCluster;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests serving on a cluster of processes. The tests share a session, because each new one starts a JVM. */
@ExtendWith(SharedTestCluster.class)
class ServeContractProcessIT extends ServeContract {
    private static Mobula session;

    @BeforeAll
    static void useSession(Mobula shared) {
        session = shared;
    }

    @Override
    Mobula connect() {
        return session;
    }

    @Override
    void disconnect(Mobula shared) {}
}
