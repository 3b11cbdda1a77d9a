package io.mobula.python.train;

import io.mobula.api.Mobula;
import io.mobula.cluster.SharedTestCluster;
import io.mobula.cluster.TestCluster;
import org.junit.jupiter.api.extension.ExtendWith;

/** Repeats the tests of Python's training runs on a cluster of processes. */
@ExtendWith(SharedTestCluster.class)
class PythonRanksContractProcessIT extends PythonRanksTest {
    private final TestCluster cluster;

    PythonRanksContractProcessIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    protected Mobula connect() throws Exception {
        return cluster.connect();
    }
}
