package io.mobula.serve;

import io.mobula.api.ActorFactory;
import io.mobula.api.spi.PrintableText;
import io.mobula.serve.core.HealthLimits;
import io.mobula.serve.http.InferencePaths;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.infer.InferRequest;
import io.mobula.serve.infer.InferResponse;
import io.mobula.serve.routing.KeySource;
import io.mobula.serve.util.IgnoredFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The options and routes that a {@link Deployment} has collected. It checks them, and turns them into a deploy. */
record DeploymentDraft(String name, Class<?> type, Options options, List<RouteDraft> routes) {
    DeploymentDraft {
        routes = List.copyOf(routes);
    }

    DeploymentDraft with(Consumer<Options> change) {
        return new DeploymentDraft(name, type, options.with(change), routes);
    }

    DeploymentDraft withFile(Path path) {
        Path absolute = path.toAbsolutePath().normalize();
        IgnoredFiles.requireUploaded(name, absolute);
        if (!Files.exists(absolute) || absolute.getNameCount() == 0)
            throw new IllegalArgumentException(
                    "Deployment " + name + " cannot send " + absolute + ": there is no such file or folder");
        if (options.files.stream().anyMatch(other -> other.endsWith(absolute.getFileName())))
            throw new IllegalArgumentException("Deployment " + name + " already has a file named "
                    + absolute.getFileName() + ". Rename one, or send their folders");
        return with(o ->
                o.files = Stream.concat(o.files.stream(), Stream.of(absolute)).toList());
    }

    DeploymentDraft withVariable(String variable, String value) {
        if (variable.isBlank() || variable.indexOf('=') >= 0)
            throw new IllegalArgumentException("'" + PrintableText.of(variable)
                    + "' cannot be the name of an environment variable: it is blank or contains '='");
        var all = new HashMap<>(options.environment);
        all.put(variable, value);
        return with(o -> o.environment = Map.copyOf(all));
    }

    DeploymentDraft withServer(Server server) {
        for (RouteKey route : server.routes()) {
            var _ = checked(route.path());
        }
        return with(o -> o.server = Optional.of(server));
    }

    Handle<Server.Running> deployServer(Serving serving) {
        try {
            return deploy(serving, options.server.orElseThrow().plan(options).factory());
        } catch (ServeException failed) {
            if (failed.code() != ServeException.Code.DEPLOYMENT_NOT_READY) throw failed;
            throw Server.withHint(failed);
        }
    }

    RouteKey postKey(String path, Class<?> input) {
        return RouteKey.of("POST", checked(path), input);
    }

    RouteKey getKey(String path, Class<?> input) {
        return RouteKey.of("GET", checked(path), input);
    }

    RouteKey key(String methodAndPath, Class<?> input) {
        RouteKey key = RouteKey.of(methodAndPath, input);
        var _ = checked(key.path());
        return key;
    }

    private String checked(String path) {
        boolean coversInference = InferencePaths.isReserved(path) || path.startsWith("/v2/{");
        if (!path.startsWith("/") || path.startsWith("/-") || coversInference) {
            throw new IllegalArgumentException("Route \"" + path + "\" of deployment " + name
                    + ": a path must begin with '/'. /v2 itself, /v2/health, /v2/models, /v2/repository"
                    + " and paths that begin with /- are reserved");
        }
        return path;
    }

    DeploymentDraft with(RouteDraft route) {
        var next = new ArrayList<>(routes);
        for (RouteDraft other : routes) other.refuseCollision(name, route);
        next.add(route);
        return new DeploymentDraft(name, type, options, next);
    }

    /** Throws {@code IllegalArgumentException} if the options contradict each other. */
    void checkConsistent() {
        options.server.ifPresent(server -> server.checkOptions(name, options));
        if (type == ModelServer.class && options.model.isEmpty())
            throw new IllegalArgumentException(
                    "Deployment " + name + " has no model. Name one, such as delays@champion");
        if (options.maxQueued == 0 && options.asyncTimeout.isPresent())
            throw new IllegalArgumentException("Deployment " + name
                    + ": maxQueued is 0, so no request could be submitted. Raise it, or leave out respondAsync");
        if (options.objectsOfKeys.isPresent() && options.key.isEmpty() && !routes.isEmpty())
            throw new IllegalArgumentException("Deployment " + name
                    + " has an object for each key, but does not say where a request has its key. Add the option key");
        options.key.filter(key -> key.part() == KeySource.Part.PATH).ifPresent(this::checkPathHas);
        if (options.maxQueued < options.batchMax && routes.stream().anyMatch(RouteDraft::batched)) {
            throw new IllegalArgumentException("Deployment " + name + ": maxQueued is " + options.maxQueued
                    + ", which is less than the batch size of " + options.batchMax
                    + ", so a batch could never fill. Raise maxQueued or lower the batch size.");
        }
    }

    /** The routes of a Python class are added after the first check. */
    private void checkPathHas(KeySource key) {
        if (!routes.isEmpty()
                && routes.stream()
                        .flatMap(route -> route.path().stream())
                        .noneMatch(path -> path.key().template().names().contains(key.name())))
            throw new IllegalArgumentException("Deployment " + name + " reads its key from the " + key
                    + ", but no route has {" + key.name() + "}");
    }

    <A> Handle<A> deploy(Serving serving, ActorFactory<? extends A> factory) {
        checkConsistent();
        DeployedModel.checkServer(options.model, options.mlflow);
        if (options.model.isEmpty())
            return serving.pins().around(name, Optional.empty(), () -> start(serving, factory));
        try (var model = DeployedModel.fetch(serving.pins().mobula(), options.model.get(), options.mlflow)) {
            Optional<String> chosen = Optional.of(model.reference());
            DeploymentDraft whole =
                    withReadyRoutes(model).withFile(model.folder()).with(o -> o.model = chosen);
            whole.checkConsistent();
            return serving.pins().around(name, chosen, () -> whole.start(serving, factory));
        }
    }

    /** Adds the routes of a {@link ModelServer}. Stored deployments refer to its two methods by their names. */
    private DeploymentDraft withReadyRoutes(DeployedModel model) {
        if (type != ModelServer.class) return this;
        Route<ModelServer, List<?>, List<Object>> rows = ModelServer::answer;
        Route<ModelServer, InferRequest, InferResponse> tensors = ModelServer::infer;
        return with(new RouteDraft.Batched(postKey("/" + name, Map.class), Map.class, rows))
                .with(new RouteDraft.Inference(model.signature(), tensors, false));
    }

    private Facts facts() {
        Stream<Facts.Path> ofServer = options.server.stream()
                .flatMap(server -> server.routes().stream())
                .map(key -> new Facts.Path(key, false, true));
        return new Facts(
                name,
                type.getName(),
                options.limits(type),
                Stream.concat(routes.stream().flatMap(route -> route.path().stream()), ofServer)
                        .toList(),
                routes.stream().flatMap(route -> route.model().stream()).findFirst(),
                options.tokenHash,
                options.rules(),
                options.keyRule(),
                options.asyncTimeout,
                options.server.map(server -> server.allModelNames(name)).orElse(List.of()),
                routes.stream().anyMatch(route -> route instanceof RouteDraft.Inference && route.batched()));
    }

    private <A> Handle<A> start(Serving serving, ActorFactory<? extends A> factory) {
        serving.check(factory);
        for (RouteDraft route : routes) serving.check(route.body());
        List<RouteSpec> specs = routes.stream().map(route -> route.spec(name)).toList();
        for (int i = 0; i < specs.size(); i++) RouteTypes.check(routes.get(i), specs.get(i), type);
        Facts facts = facts();
        try (var progress = new DeployLog(name)) {
            progress.stage(() -> "reading its files");
            var blueprints = new Blueprints(
                    name,
                    Blueprint.of(factory),
                    specs,
                    options.each,
                    options.maxOngoing(type),
                    serving.read(name, options.files),
                    options.environment,
                    options.drainTimeout,
                    options.model,
                    options.objectsOfKeys,
                    options.targetMetric,
                    options.asyncTimeout,
                    Optional.of(options.health).filter(limits -> !limits.equals(HealthLimits.DEFAULT)));
            var identity = VersionIdentity.of(serving.pins().mobula(), options, facts, blueprints);
            return serving.deploy(facts, identity, blueprints, progress);
        }
    }
}
