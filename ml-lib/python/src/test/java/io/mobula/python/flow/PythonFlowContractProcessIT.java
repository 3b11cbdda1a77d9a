package io.mobula.python.flow;

import io.mobula.api.Mobula;
import io.mobula.cluster.SharedTestCluster;
import io.mobula.cluster.TestCluster;
import org.junit.jupiter.api.extension.ExtendWith;

/** Repeats the tests of Python's workflows on a cluster of processes. */
@ExtendWith(SharedTestCluster.class)
class PythonFlowContractProcessIT extends PythonFlowTest {
    private final TestCluster cluster;

    PythonFlowContractProcessIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    protected Mobula connect() throws Exception {
        return cluster.connect();
    }
}
