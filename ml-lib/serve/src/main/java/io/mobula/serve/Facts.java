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
 * @param routes the routes; that of inference only if it takes batches. Entries may stand for the {@link KeyRule}, the {@link #modelNames} and the {@link #asyncTimeout}, so use {@link #httpRoutes}
 * @param model the signature of the model; empty if the deployment has no inference route
 * @param tokenHash see {@link BearerToken}; empty if the routes are open
 */
record Facts(
        String name,
        String type,
        Limits limits,
        List<Path> routes,
        Optional<ModelSignature> model,
        Optional<String> tokenHash,
        Rules rules) {
    private static final String ASYNC = "respond-async ";
    private static final String MODEL_NAME = "model-name ";

    /**
     * A route.
     *
     * @param path the text of its {@link RouteKey}
     * @param batched whether its requests are collected into batches
     */
    record Path(String path, boolean batched, boolean streamed) {
        /** A route that does not stream. Also reads snapshots of earlier releases. */
        Path(String path, boolean batched) {
            this(path, batched, false);
        }

        RouteKey key() {
            return RouteKey.parse(path);
        }

        Path withKey(String key) {
            return new Path(key, batched, streamed);
        }

        /** Whether listeners of revision 5 understand it. They would take every other entry for a path. */
        boolean isOfRevision5() {
            String url = key().path();
            boolean wasReserved = url.startsWith("/v2/") && !url.startsWith("/v2/models/");
            return !key().kind().isPacked() && url.startsWith("/") && !wasReserved;
        }
    }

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
            boolean batchPaced) {
        /** Reads snapshots of earlier releases, whose batches have a fixed wait. */
        Limits(
                int replicas,
                int maxOngoing,
                int maxQueued,
                int retries,
                int batchMax,
                Duration batchWait,
                Duration timeout,
                Duration deployTimeout) {
            this(replicas, maxOngoing, maxQueued, retries, batchMax, batchWait, timeout, deployTimeout, false);
        }
    }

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
    }

    /** Reads snapshots of earlier releases, which have no token. */
    Facts(String name, String type, Limits limits, List<Path> routes, Optional<ModelSignature> model) {
        this(name, type, limits, routes, model, Optional.empty());
    }

    /** Reads snapshots of earlier releases, which have no rules. */
    Facts(
            String name,
            String type,
            Limits limits,
            List<Path> routes,
            Optional<ModelSignature> model,
            Optional<String> tokenHash) {
        this(name, type, limits, routes, model, tokenHash, Rules.NONE);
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
        return new Facts(name, type, few, routes, model, tokenHash, Rules.NONE);
    }

    /** Returns a copy with this token, unless it has one. */
    Facts orToken(Optional<String> otherHash) {
        return new Facts(name, type, limits, routes, model, tokenHash.or(() -> otherHash), rules);
    }

    /** The route that answers this key, if a run can keep its answer. Only the stream of a server is collected. */
    Optional<Path> submittableRoute(String key) {
        return routes.stream()
                .filter(route -> route.key().answers(RouteKey.parse(key)))
                .filter(route -> !route.streamed || route.key().kind().isOfServer())
                .map(route -> route.withKey(key))
                .findFirst();
    }

    /** The entry that stands for {@link Deployment#respondAsync}. */
    static Stream<Path> asyncEntry(Optional<Duration> timeout) {
        return timeout.map(limit -> new Path(ASYNC + limit, false)).stream();
    }

    /** The time limit of submitted requests; empty if the deployment takes none. */
    Optional<Duration> asyncTimeout() {
        return routes.stream()
                .filter(route -> route.path.startsWith(ASYNC))
                .map(route -> Duration.parse(route.path.substring(ASYNC.length())))
                .findFirst();
    }

    /** The entry that stands for one of {@link Server#modelNames}. */
    static Path modelNameEntry(String name) {
        return new Path(MODEL_NAME + name, false);
    }

    /** The names by which OpenAI's API reaches the deployment, with its own name first. None if it lacks that API. */
    List<String> modelNames() {
        if (!streams(RouteKey.OPENAI.text())) return List.of();
        Stream<String> added = routes.stream()
                .filter(route -> route.path.startsWith(MODEL_NAME))
                .map(route -> route.path.substring(MODEL_NAME.length()));
        return Stream.concat(Stream.of(name), added).toList();
    }

    boolean streams(String path) {
        return routes.contains(new Path(path, false, true));
    }

    private static String inferPath(String deployment) {
        return "/v2/models/" + deployment + "/infer";
    }

    /** The route that marks a model as batched. A new component would be unreadable for earlier releases. */
    static Path batchedInference(String deployment) {
        return new Path(inferPath(deployment), true);
    }

    /** The entry that stands for a rule. A new component would be unreadable for earlier releases. */
    static Stream<Path> entryFor(KeyRule rule) {
        return rule.equals(KeyRule.NONE) ? Stream.of() : Stream.of(new Path(rule.toText(), false));
    }

    KeyRule keyRule() {
        for (Path route : routes) if (KeyRule.isText(route.path)) return KeyRule.parse(route.path);
        return KeyRule.NONE;
    }

    List<Path> httpRoutes() {
        return routes.stream()
                .filter(route -> !KeyRule.isText(route.path)
                        && !route.path.startsWith(ASYNC)
                        && !route.path.startsWith(MODEL_NAME))
                .toList();
    }

    boolean batchesInference() {
        for (Path route : routes) if (route.batched && route.path.startsWith("/v2/models/")) return true;
        return false;
    }

    /** The keys of all routes. That of inference is its path. */
    List<RouteKey> keys() {
        return Stream.concat(httpRoutes().stream().map(Path::path), model.map(_ -> inferPath(name)).stream())
                .distinct()
                .map(RouteKey::parse)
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
