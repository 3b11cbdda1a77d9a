package io.mobula.tune;

import io.mobula.api.Mobula;
import io.mobula.cluster.SharedTestCluster;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests complete sweeps on a cluster of processes. */
@ExtendWith(SharedTestCluster.class)
class SweepContractProcessIT extends SweepContract {
    private static Mobula session;

    @BeforeAll
    static void useSession(Mobula shared) {
        session = shared;
    }

    @Override
    void everywhere(Consumer<Mobula> test) {
        test.accept(session);
    }
}
