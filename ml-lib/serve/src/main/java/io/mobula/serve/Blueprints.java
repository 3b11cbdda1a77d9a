package io.mobula.serve;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.CaptureException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ValueException;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.AddedField;
import io.mobula.serve.core.HealthLimits;
import io.mobula.serve.replica.ReplicaVariables;
import io.mobula.serve.server.ServerPlan;
import io.mobula.serve.spi.ProcessOwner;
import io.mobula.serve.util.FunctionCheck;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Everything that is needed to create the replicas of one version of a deployment.
 *
 * @param factory the {@code ActorFactory} that creates the user's object
 * @param each the resources that one replica reserves until it ends
 * @param maxOngoing the number of calls that a replica runs at the same time
 * @param drainTimeout the longest time that a replica gets for its open requests when it must end
 * @param model the version of the model among its files, such as {@code delays@7}
 * @param objectsOfKeys the largest number of objects in a replica; empty if one object serves all keys
 * @param targetMetric the {@link ScalingMetric} for which there is one replica
 * @param asyncTimeout the time limit of submitted requests; empty if the deployment takes none
 * @param health empty for the defaults
 */
record Blueprints(
        String deployment,
        Blueprint factory,
        List<RouteSpec> routes,
        Resources each,
        int maxOngoing,
        SentFiles files,
        Map<String, String> environment,
        Optional<Duration> drainTimeout,
        Optional<String> model,
        @AddedField Optional<Integer> objectsOfKeys,
        @AddedField Optional<Double> targetMetric,
        @AddedField Optional<Duration> asyncTimeout,
        @AddedField Optional<HealthLimits> health) {
    Blueprints {
        routes = List.copyOf(routes);
    }

    /** The refs that the factory and the routes captured. */
    List<ObjectRef<?>> refs() {
        return Stream.concat(Stream.of(factory), routes.stream().map(RouteSpec::body))
                .flatMap(Blueprint::refs)
                .toList();
    }

    /** The name of the image, if the replicas are servers in containers. */
    Optional<String> image() {
        return server().flatMap(ServerPlan::image);
    }

    Optional<ServerPlan> server() {
        for (Object value : factory.captured()) if (value instanceof ServerPlan plan) return Optional.of(plan);
        return Optional.empty();
    }

    boolean startsProcess() {
        return processFactory().isPresent();
    }

    Optional<ProcessOwner.Factory> processFactory() {
        for (Object value : factory.captured())
            if (value instanceof ProcessOwner.Factory plan) return Optional.of(plan);
        return Optional.empty();
    }

    /** See {@link ReplicaVariables#ofProcesses}. */
    Map<String, String> variablesOfProcesses(Mobula mobula) {
        if (server().isPresent()) { // only the server needs them
            var _ = ReplicaVariables.revealed(
                    environment, secret -> mobula.secrets().read(secret));
            return Map.of();
        }
        if (startsProcess() && FunctionCheck.isEmbedded(mobula)) return Map.of();
        return ReplicaVariables.ofProcesses(mobula, deployment, environment);
    }

    ObjectRef<Blueprints> put(Mobula mobula) {
        try {
            return mobula.put(this);
        } catch (ValueException unshippable) {
            throw new CaptureException(
                    ErrorCode.CAPTURE_UNSHIPPABLE,
                    "Deployment " + deployment + " cannot be deployed: its factory or a route captures a value that"
                            + " cannot be sent. " + unshippable.detail(),
                    unshippable);
        }
    }
}
