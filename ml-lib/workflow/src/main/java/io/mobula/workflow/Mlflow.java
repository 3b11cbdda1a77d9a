package io.mobula.workflow;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.run.mlflow.Experiment;
import io.mobula.run.mlflow.MlflowClient;
import io.mobula.run.mlflow.Registry;
import io.mobula.workflow.folder.LocalFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The model registry of an MLflow server.
 *
 * {@snippet :
 * Mlflow mlflow = Mlflow.at(URI.create("http://localhost:5000"));
 * String published = mlflow.publish(Models.on(mobula).get("delays@champion"), "delays");
 * mlflow.setAlias(published, "champion");
 * mlflow.download("models:/delays@champion", Path.of("here"));
 * }
 *
 * <p>A <i>reference</i> is {@code models:/NAME@ALIAS} or {@code models:/NAME/NUMBER}. The login comes from the variables
 * {@code MLFLOW_TRACKING_TOKEN}, or {@code MLFLOW_TRACKING_USERNAME} and {@code MLFLOW_TRACKING_PASSWORD}.
 *
 * <p>Failure: {@code IOException} if the server fails or refuses, or does not serve the files itself. Thread safety: immutable.
 */
public final class Mlflow {
    private final URI server;

    private Mlflow(URI server) {
        this.server = URI.create(MlflowClient.address(server));
    }

    /** @param server an address such as {@code http://localhost:5000} */
    public static Mlflow at(URI server) {
        return new Mlflow(server);
    }

    /** The server in the variable {@code MLFLOW_REGISTRY_URI}, or else {@code MLFLOW_TRACKING_URI}. Throws {@code IllegalArgumentException} without both. */
    public static Mlflow fromEnvironment() {
        return Stream.of("MLFLOW_REGISTRY_URI", "MLFLOW_TRACKING_URI")
                .map(System::getenv)
                .filter(address -> address != null && !address.isBlank())
                .findFirst()
                .map(address -> at(URI.create(address)))
                .orElseThrow(() -> new IllegalArgumentException(
                        "No MLflow server is named. Set the variable MLFLOW_TRACKING_URI to its address"));
    }

    /**
     * Registers the files of a version under a name, with a run that has its metrics, in the experiment of that name.
     * Returns the reference with MLflow's number. Files that were published under this name before keep their number.
     *
     * <p>Failure: {@link WorkflowException} with {@code ASSET_CHECK_FAILED} if the version is blocked.
     */
    @CanIgnoreReturnValue
    public String publish(ModelVersion version, String name) throws IOException {
        if (version.blockedBy().isPresent())
            throw new WorkflowException(
                    WorkflowException.Code.ASSET_CHECK_FAILED,
                    "Model %s cannot be published: it has failed the check '%s'. Choose a version that has passed"
                            .formatted(
                                    version.reference(),
                                    version.blockedBy().get().name()));
        if (name.isBlank() || name.contains("/") || name.contains(":"))
            throw new IllegalArgumentException(
                    "'" + name + "' cannot be the name of a model in MLflow. Choose one without '/' and ':'");
        String key = Experiment.key(name, version.asset().version());
        try (MlflowClient client = connect()) {
            Optional<Registry.Version> known = new Registry(client).find(name, key);
            return (known.isPresent() ? known.get() : add(client, version, name, key)).reference();
        }
    }

    private static Registry.Version add(MlflowClient client, ModelVersion version, String name, String key)
            throws IOException {
        var tags = new HashMap<>(Map.of(Experiment.KEY, key, "mobula.model", version.reference()));
        version.run().ifPresent(run -> tags.put("mobula.run", run));
        long nowMillis = System.currentTimeMillis();
        Path copy = Files.createTempDirectory("mobula-model-");
        try {
            version.copyTo(copy);
            Experiment experiment = Experiment.named(client, name);
            Optional<Experiment.Found> begun = experiment.find(key);
            String run = begun.isPresent() ? begun.get().id() : experiment.create(version.reference(), nowMillis, tags);
            experiment.log(
                    run,
                    Map.of(),
                    version.metrics().entrySet().stream()
                            .map(metric -> new Experiment.Point(metric.getKey(), metric.getValue(), 0, nowMillis))
                            .toList());
            Registry.Version added = new Registry(client).add(name, run, LocalFiles.list(copy), tags);
            experiment.setStatus(run, Experiment.Status.FINISHED, System.currentTimeMillis());
            return added;
        } finally {
            LocalFiles.delete(copy);
        }
    }

    /** Creates an alias in MLflow for the version of this reference, or moves it there. */
    public void setAlias(String reference, String alias) throws IOException {
        try (MlflowClient client = connect()) {
            var registry = new Registry(client);
            registry.setAlias(registry.resolve(reference), alias);
        }
    }

    /** Resolves a reference once, and writes its files into a folder that is empty or does not exist. Returns the reference with the number. */
    @CanIgnoreReturnValue
    public String download(String reference, Path folder) throws IOException {
        if (Files.exists(folder) && !LocalFiles.list(folder).isEmpty())
            throw new IOException(folder + " is not empty. Name a new folder");
        try (MlflowClient client = connect()) {
            var registry = new Registry(client);
            Registry.Version version = registry.resolve(reference);
            registry.download(version, folder, _ -> true);
            return version.reference();
        }
    }

    private MlflowClient connect() {
        return new MlflowClient(server, System.getenv());
    }

    @Override
    public String toString() {
        return server.toString();
    }
}
