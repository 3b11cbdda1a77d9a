package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.Mobula;
import io.mobula.cluster.SharedTestCluster;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests serving on a cluster of processes. The tests share a session, because each new one starts a JVM. */
@ExtendWith(SharedTestCluster.class)
class ServeContractProcessIT extends RuntimeServeContract {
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

    static final class Model {
        private final String colour = System.getenv("MODEL_COLOUR");
    }

    /** Only a cluster gives a replica a process of its own. */
    @Test
    void theProcessOfAReplicaHasTheVariablesOfItsDeployment() {
        try (Serve serve = Serve.on(session)) {
            Handle<Model> model = serve.deployment("coloured", Model.class)
                    .environment("MODEL_COLOUR", "red")
                    .deploy(Model::new);
            assertEquals("red", model.call(replica -> replica.colour).get());
        }
    }
}
