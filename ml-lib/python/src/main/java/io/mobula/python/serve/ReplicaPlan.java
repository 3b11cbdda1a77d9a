package io.mobula.python.serve;

import io.mobula.python.PythonModel;
import io.mobula.python.project.ProjectSource;
import io.mobula.serve.Deployment;
import io.mobula.serve.Handle;
import io.mobula.serve.ReplicaContext;
import io.mobula.serve.replica.Json;
import io.mobula.serve.replica.RunningFactory;
import io.mobula.serve.spi.ProcessOwner;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Creates the object of a replica. Stored deployments refer to this record and to {@link #start} and {@link #startInTurns} by their names.
 *
 * @param arguments the keyword arguments of the constructor, as JSON
 * @param model the name of the deployment's file that is the model; empty for a registered model, or for none
 */
public record ReplicaPlan(
        ProjectSource source, String target, String arguments, Optional<String> model, List<PythonRoute> routes)
        implements ProcessOwner.Factory {
    /** The name under which a deployment sends a registered model. */
    private static final String REGISTERED = "model";

    public static ReplicaPlan of(
            ProjectSource source,
            String target,
            Map<String, @Nullable Object> arguments,
            Optional<Path> model,
            List<PythonRoute> routes) {
        return new ReplicaPlan(
                source,
                target,
                new String(Json.write(arguments), StandardCharsets.UTF_8),
                model.map(folder -> folder.getFileName().toString()),
                List.copyOf(routes));
    }

    /** @param deployment already has the routes and the model */
    public Handle<PythonModel> deploy(Deployment<PythonModel> deployment) {
        return deployment.deploy(this::start);
    }

    @Override
    public Optional<String> modelVersion() {
        return source.modelVersion();
    }

    private PythonModel start() throws InterruptedException {
        var replica = (RunningFactory) ReplicaContext.current();
        return new ReplicaProcess(this, replica, settings(replica, replica.maxOngoing()));
    }

    /** The factory of a stored deployment whose owner has not chosen its {@code maxOngoing}. */
    @SuppressWarnings({"unused", "UnusedMethod"})
    private PythonModel startInTurns() throws InterruptedException {
        var replica = (RunningFactory) ReplicaContext.current();
        replica.calls().takeTurns();
        return new ReplicaProcess(this, replica, settings(replica, 1));
    }

    /** The second argument of Python's {@code Replica}. */
    private Map<String, Object> settings(RunningFactory replica, int maxOngoing) {
        var files = new TreeMap<String, String>();
        replica.files().forEach((name, path) -> files.put(name, path.toString()));
        List<String> folders = Optional.ofNullable(files.get(model.orElse(REGISTERED))).stream()
                .toList();
        List<List<Object>> methods = routes.stream().map(PythonRoute::setting).toList();
        return Map.of(
                "id", replica.id(),
                "files", files,
                "folders", folders,
                "arguments", arguments,
                "routes", methods,
                "per_key", replica.hasKeys(),
                "max_ongoing", maxOngoing);
    }
}
