package io.mobula.serve;

import io.mobula.api.Emitter;
import io.mobula.serve.infer.InferRequest;
import io.mobula.serve.infer.InferResponse;
import io.mobula.serve.infer.ModelSignature;
import io.mobula.workflow.Mlflow;
import io.mobula.yaml.YamlNode;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** Converts one entry of a file of deployments to a {@link Deployment}. Its keys are the names of that class's options. */
final class DeploymentReader {
    /** For each key, the change that its value makes to the deployment. */
    private final Map<String, BiFunction<Deployment<?>, YamlNode, Deployment<?>>> options = new LinkedHashMap<>();

    private final Class<?> type;

    /** @param folder the base of relative paths */
    DeploymentReader(Class<?> type, Path folder) {
        this.type = type;
        options.put("class", (d, _) -> d);
        options.put("mlflow", (d, value) -> d.mlflow(Mlflow.at(URI.create(value.text()))));
        options.put("model", (d, value) -> d.model(value.text()));
        eachField("get", this::get);
        eachField("get-stream", this::getStream);
        eachField("post", this::post);
        eachField("post-batched", this::postBatched);
        eachField("post-stream", this::postStream);
        eachField("route", this::route);
        eachField("route-stream", this::routeStream);
        options.put("inference", (d, name) -> d.inference(inference(name)::answer));
        options.put(
                "inference-batched", (d, name) -> d.inferenceBatched(ModelSignature.none(), inference(name)::answer));
        options.put("token-secret", (d, _) -> d); // read when the cluster is connected
        options.put("files", (d, value) -> files(d, value, folder));
        eachField(
                "environment",
                (d, field) -> d.environment(field.key().text(), field.value().text()));
        eachField(
                "environment-secrets",
                (d, field) ->
                        d.environmentSecret(field.key().text(), field.value().text()));
        options.put("key", (d, value) -> d.key(key(value)));
        options.put("object-per-key", (d, value) -> d.objectPerKey(value.whole()));
        options.put("replicas", (d, value) -> d.replicas(value.whole()));
        options.put("autoscale", (d, value) -> d.autoscale(autoscaling(value)));
        options.put("canary", (d, value) -> d.canary(value.whole()));
        options.put("shadow", (d, value) -> d.shadow(value.whole()));
        options.put("rollback-on-errors", DeploymentReader::rollbackOnErrors);
        options.put("resources", (d, value) -> d.resources(value.resources()));
        options.put("max-ongoing", (d, value) -> d.maxOngoing(value.whole()));
        options.put("max-queued", (d, value) -> d.maxQueued(value.whole()));
        options.put("max-retries", (d, value) -> d.maxRetries(value.whole()));
        options.put("batch", (d, value) -> d.batch(value.whole()));
        options.put("timeout", (d, value) -> d.timeout(value.duration()));
        options.put("grace", (d, value) -> d.grace(value.duration()));
        options.put("max-memory", (d, value) -> d.maxMemory(value.size()));
        options.put("respond-async", (d, value) -> d.respondAsync(value.duration()));
        options.put("drain-timeout", (d, value) -> d.drainTimeout(value.duration()));
        options.put("deploy-timeout", (d, value) -> d.deployTimeout(value.duration()));
    }

    private void eachField(String key, BiFunction<Deployment<?>, YamlNode.Field, Deployment<?>> change) {
        options.put(key, (first, value) -> {
            Deployment<?> deployment = first;
            for (YamlNode.Field field : value.fields()) {
                Deployment<?> before = deployment;
                deployment = field.key().checked(() -> change.apply(before, field));
            }
            return deployment;
        });
    }

    /** Replaces the keys for Java's classes and routes by keys that the caller reads. */
    DeploymentReader leaving(List<String> keys) {
        options.keySet().removeIf(key -> key.matches("class|route|route-stream|(get|post|inference).*"));
        for (String key : keys) options.put(key, (d, _) -> d);
        return this;
    }

    Deployment<?> read(YamlNode name, YamlNode entry) {
        entry.allow(options.keySet());
        entry.exclude("replicas", "autoscale");
        entry.exclude("canary", "shadow");
        Deployment<?> deployment = name.checked(() -> Deployment.of(name.text(), type));
        for (YamlNode.Field field : entry.fields()) {
            Deployment<?> before = deployment;
            deployment = field.value()
                    .checked(
                            () -> Objects.requireNonNull(options.get(field.key().text()))
                                    .apply(before, field.value()));
        }
        return name.checked(deployment::consistent);
    }

    private Deployment<?> get(Deployment<?> deployment, YamlNode.Field route) {
        NamedMethod named = withOptionalInput(route.value());
        return deployment.get(route.key().text(), named.input(), named::answer);
    }

    private Deployment<?> route(Deployment<?> deployment, YamlNode.Field route) {
        NamedMethod named = withOptionalInput(route.value());
        return deployment.route(route.key().text(), named.input(), named::answer);
    }

    private Deployment<?> routeStream(Deployment<?> deployment, YamlNode.Field route) {
        NamedMethod named = streaming(route.value());
        return deployment.routeStream(route.key().text(), named.input(), named::stream);
    }

    private NamedMethod withOptionalInput(YamlNode name) {
        return method(name, "Output NAME(Input) or Output NAME()", method -> method.getParameterCount() <= 1);
    }

    private Deployment<?> getStream(Deployment<?> deployment, YamlNode.Field route) {
        NamedMethod named = streaming(route.value());
        return deployment.getStream(route.key().text(), named.method().getParameterTypes()[0], named::stream);
    }

    private NamedMethod streaming(YamlNode name) {
        return method(
                name,
                "void NAME(Input, Emitter<Output>)",
                method -> method.getParameterCount() == 2 && method.getParameterTypes()[1] == Emitter.class);
    }

    private Deployment<?> post(Deployment<?> deployment, YamlNode.Field route) {
        NamedMethod named = method(route.value(), "Output NAME(Input)", method -> method.getParameterCount() == 1);
        return deployment.post(route.key().text(), named.method().getParameterTypes()[0], named::answer);
    }

    private Deployment<?> postBatched(Deployment<?> deployment, YamlNode.Field route) {
        NamedMethod named = method(
                route.value(),
                "List<Output> NAME(List<Input>)",
                method -> method.getReturnType() == List.class
                        && listedInput(method).isPresent());
        return deployment.postBatched(
                route.key().text(), listedInput(named.method()).orElseThrow(), named::answer);
    }

    private static Optional<Class<?>> listedInput(Method method) {
        return takes(method, List.class)
                        && method.getGenericParameterTypes()[0] instanceof ParameterizedType list
                        && list.getActualTypeArguments()[0] instanceof Class<?> input
                ? Optional.of(input)
                : Optional.empty();
    }

    private Deployment<?> postStream(Deployment<?> deployment, YamlNode.Field route) {
        NamedMethod named = streaming(route.value());
        return deployment.postStream(route.key().text(), named.method().getParameterTypes()[0], named::stream);
    }

    private NamedMethod inference(YamlNode name) {
        return method(
                name,
                "InferResponse NAME(InferRequest)",
                method -> method.getReturnType() == InferResponse.class && takes(method, InferRequest.class));
    }

    private static boolean takes(Method method, Class<?> parameter) {
        return method.getParameterCount() == 1 && method.getParameterTypes()[0] == parameter;
    }

    private NamedMethod method(YamlNode name, String form, Predicate<Method> hasForm) {
        var named = new NamedMethod(type, name.text());
        if (hasForm.test(name.checked(named::method))) return named;
        throw name.mistake("the method must have the form " + form.replace("NAME", name.text()));
    }

    private static Deployment<?> files(Deployment<?> first, YamlNode paths, Path folder) {
        Deployment<?> deployment = first;
        for (YamlNode path : paths.items()) {
            Deployment<?> before = deployment;
            deployment = path.checked(() -> before.file(folder.resolve(path.text())));
        }
        return deployment;
    }

    private static RequestKey key(YamlNode node) {
        node.allow(List.of("header", "path", "query", "field"));
        if (node.fields().size() != 1) throw node.mistake("name one place of the key, as in {header: X-Session}");
        YamlNode.Field place = node.fields().getFirst();
        String name = place.value().text();
        return switch (place.key().text()) {
            case "header" -> RequestKey.header(name);
            case "path" -> RequestKey.path(name);
            case "query" -> RequestKey.query(name);
            default -> RequestKey.field(name);
        };
    }

    private static Autoscaling autoscaling(YamlNode node) {
        node.allow(List.of("min", "max", "target-ongoing", "target-latency", "target-metric", "window", "down-after"));
        node.exclude("target-ongoing", "target-latency");
        node.exclude("target-ongoing", "target-metric");
        node.exclude("target-latency", "target-metric");
        Autoscaling scaling =
                Autoscaling.between(node.get("min").whole(), node.get("max").whole());
        for (YamlNode.Field field : node.fields()) {
            Autoscaling before = scaling;
            YamlNode value = field.value();
            scaling = value.checked(() -> switch (field.key().text()) {
                case "target-ongoing" -> before.targetOngoing(value.number());
                case "target-latency" -> before.targetLatency(value.duration());
                case "target-metric" -> before.targetMetric(value.number());
                case "window" -> before.window(value.duration());
                case "down-after" -> before.downAfter(value.duration());
                default -> before;
            });
        }
        return scaling;
    }

    private static Deployment<?> rollbackOnErrors(Deployment<?> deployment, YamlNode node) {
        node.allow(List.of("share", "watch"));
        return deployment.rollbackOnErrors(
                node.get("share").number(), node.get("watch").duration());
    }
}
