package io.mobula.examples.digits;

import io.mobula.api.Mobula;
import io.mobula.api.resource.Resources;
import io.mobula.serve.Serve;
import io.mobula.serve.ServeStatus.ReplicaStatus;
import java.net.URI;
import java.util.List;

/** Deploys a model as two replicas behind HTTP. If the step runs again, it replaces its earlier deployment. */
final class ServeStep {
    static final String DEPLOYMENT = "digits";
    static final int REPLICAS = 2;
    private static final String PATH = "/digits";

    private ServeStep() {}

    /** Returns the address for requests. */
    static URI run(Network network) {
        try (Serve serve = Serve.on(Mobula.current()).withoutTokens().http(Serve.NODE_HOST, 0)) {
            serve.deployment(DEPLOYMENT, Predictor.class)
                    .replicas(REPLICAS)
                    .resources(Resources.cpus(1))
                    .post(PATH, Predictor.Image.class, Predictor::label)
                    .inference(Predictor.SIGNATURE, Predictor::infer)
                    .deploy(() -> new Predictor(network));
            serve.keep(); // the deployment outlives the step
            return serve.uri().resolve(PATH);
        }
    }

    /** The replicas of the deployment, in any state; empty if it does not exist. */
    static List<ReplicaStatus> replicas(Mobula mobula) {
        return Serve.status(mobula).stream()
                .flatMap(status -> status.deployments().stream())
                .filter(deployment -> deployment.name().equals(DEPLOYMENT))
                .flatMap(deployment -> deployment.replicas().stream())
                .toList();
    }
}
