package io.mobula.python.serve;

import io.mobula.api.Mobula;
import io.mobula.cluster.SharedTestCluster;
import io.mobula.cluster.TestCluster;
import org.junit.jupiter.api.extension.ExtendWith;

/** Repeats the tests of Python's replicas on a cluster of processes. */
@ExtendWith(SharedTestCluster.class)
class PythonReplicaContractProcessIT extends PythonReplicaTest {
    private final TestCluster cluster;

    PythonReplicaContractProcessIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    protected Mobula connect() throws Exception {
        return cluster.connect();
    }
}
