package io.mobula.python.tune;

import io.mobula.api.Mobula;
import io.mobula.cluster.SharedTestCluster;
import io.mobula.cluster.TestCluster;
import org.junit.jupiter.api.extension.ExtendWith;

/** Repeats the tests of Python's sweeps on a cluster of processes. */
@ExtendWith(SharedTestCluster.class)
class PythonSweepContractProcessIT extends PythonSweepTest {
    private final TestCluster cluster;

    PythonSweepContractProcessIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    protected Mobula connect() throws Exception {
        return cluster.connect();
    }
}
