package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.cluster.TestCluster;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Deploys a model of which only one copy fits into the heap of a job's process. */
@Timeout(600)
@Tag("slow")
class LargeModelProcessIT {
    private static final int BYTES = 2_000_000_000;

    static final class Model {
        private final byte[] weights;

        Model(byte[] weights) {
            this.weights = weights;
        }

        int last() {
            return weights[BYTES - 1];
        }
    }

    @Test
    void twoReplicasOfTwoGigabytesServeOnTwoNodes() throws Exception {
        try (var cluster = TestCluster.start(2, "executor.heap=3g");
                Mobula mobula = cluster.connect();
                Serve serve = Serve.on(mobula).http(0)) {
            ObjectRef<byte[]> weights = mobula.put(weights());
            Handle<Model> model =
                    serve.deployment("model", Model.class).replicas(2).deploy(() -> new Model(weights.get()));
            assertEquals(42, model.call(Model::last).get());
            assertEquals(
                    Set.of("node-1", "node-2"),
                    serve.status().deployments().getFirst().replicas().stream()
                            .map(replica -> replica.node())
                            .collect(Collectors.toSet()));
        }
    }

    @Test
    void twoGigabytesMayBeCapturedByValue() throws Exception {
        try (var cluster = TestCluster.start(1, "executor.heap=3g");
                Mobula mobula = cluster.connect();
                Serve serve = Serve.on(mobula).http(0)) {
            byte[] weights = weights();
            Handle<Model> model = serve.deployment("model", Model.class).deploy(() -> new Model(weights));
            assertEquals(42, model.call(Model::last).get());
        }
    }

    private static byte[] weights() {
        var weights = new byte[BYTES];
        weights[BYTES - 1] = 42;
        return weights;
    }
}
