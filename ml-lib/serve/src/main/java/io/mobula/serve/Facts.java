package io.mobula.serve;

import io.mobula.serve.core.ErrorLimit;
import io.mobula.serve.core.ScalingRule;
import io.mobula.serve.core.Split;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.infer.ModelSignature;
import io.mobula.serve.routing.BearerToken;
import io.mobula.serve.routing.KeyRule;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The description of one version of a deployment, which the controller sends to every router. It contains no user classes, so a process without the user's code can read it.
 *
 * @param name the name of the deployment
 * @param type the name of the deployed class
 * @param routes the routes, without that of inference
 * @param model the signature of the model; empty if the deployment has no inference route
 * @param tokenHash see {@link BearerToken}; empty if the routes are open
 * @param asyncTimeout the time limit of submitted requests; empty if the deployment takes none
 * @param modelNames the names by which OpenAI's API reaches the deployment, with its own name first; none if it lacks that API
 * @param batchesInference whether requests to the model are collected into batches
 */
record Facts(
        String name,
        String type,
        Limits limits,
        List<Path> routes,
        Optional<ModelSignature> model,
        Optional<String> tokenHash,
        Rules rules,
        KeyRule keyRule,
        Optional<Duration> asyncTimeout,
        List<String> modelNames,
        boolean batchesInference) {
    /**
     * A route.
     *
     * @param batched whether its requests are collected into batches
     */
    record Path(RouteKey key, boolean batched, boolean streamed) {}

    /**
     * The options of a deployment; {@link Deployment} explains them.
     *
     * @param replicas the number of replicas
     * @param maxOngoing the number of calls that one process sends to a replica at the same time
     * @param maxQueued the number of requests that may wait in one process
     * @param retries the number of times that a request which may have run is sent again
     * @param batchMax the largest number of requests in a batch
     * @param batchWait how long the first request of a batch waits for others
     * @param timeout the longest time from a request's arrival to its answer
     * @param deployTimeout the longest time until all replicas of a deploy are ready
     * @param batchPaced whether batches adapt to the load; then {@code batchWait} has no meaning
     */
    record Limits(
            int replicas,
            int maxOngoing,
            int maxQueued,
            int retries,
            int batchMax,
            Duration batchWait,
            Duration timeout,
            Duration deployTimeout,
            boolean batchPaced) {}

    /**
     * The options that the controller acts on.
     *
     * @param split the split with which the version was deployed
     */
    record Rules(Optional<ScalingRule> scaling, Optional<Split> split, Optional<ErrorLimit> errorLimit) {
        static final Rules NONE = new Rules(Optional.empty(), Optional.empty(), Optional.empty());
    }

    Facts {
        routes = List.copyOf(routes);
        modelNames = List.copyOf(modelNames);
    }

    /** Whether the deployment may have no replica, so that requests must wait for one. */
    boolean scalesToZero() {
        return rules.scaling.filter(rule -> rule.min() == 0).isPresent();
    }

    /** Returns a copy for the requests to a shadow. They are not repeated, and at most one batch of them waits. */
    Facts forShadow() {
        var few = new Limits(
                limits.replicas,
                limits.maxOngoing,
                limits.batchMax,
                0,
                limits.batchMax,
                limits.batchWait,
                limits.timeout,
                limits.deployTimeout,
                limits.batchPaced);
        return with(few, tokenHash, Rules.NONE);
    }

    /** Returns a copy with this token, unless it has one. */
    Facts orToken(Optional<String> otherHash) {
        return with(limits, tokenHash.or(() -> otherHash), rules);
    }

    private Facts with(Limits otherLimits, Optional<String> otherHash, Rules otherRules) {
        return new Facts(
                name,
                type,
                otherLimits,
                routes,
                model,
                otherHash,
                otherRules,
                keyRule,
                asyncTimeout,
                modelNames,
                batchesInference);
    }

    /** The route that answers this key, if a run can keep its answer. Only the stream of a server is collected. */
    Optional<Path> submittableRoute(RouteKey key) {
        return routes.stream()
                .filter(route -> route.key.answers(key))
                .filter(route -> !route.streamed || route.key.kind().isOfServer())
                .findFirst();
    }

    boolean streams(RouteKey key) {
        return routes.contains(new Path(key, false, true));
    }

    /** The key under which the model takes requests of HTTP. */
    RouteKey inferenceKey() {
        return new RouteKey(RouteKey.Kind.JSON, "POST", "/v2/models/" + name + "/infer");
    }

    /** The keys of all routes, with that of inference. */
    List<RouteKey> keys() {
        return Stream.concat(routes.stream().map(Path::key), model.map(_ -> inferenceKey()).stream())
                .toList();
    }

    /** Whether one of its routes claims the paths of this route of another deployment. */
    boolean claims(RouteKey other) {
        return keys().stream().anyMatch(other::sharesPathWith);
    }

    /** All paths without parameters that take requests with {@code POST}. */
    List<String> postPaths() {
        return keys().stream()
                .filter(key -> key.takes("POST") && key.template().names().isEmpty())
                .map(RouteKey::path)
                .toList();
    }
}
