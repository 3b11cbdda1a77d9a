package io.mobula.serve;

import io.mobula.api.Mobula;
import io.mobula.run.host.LastingFolder;
import io.mobula.run.mlflow.MlflowClient;
import io.mobula.run.mlflow.Registry;
import io.mobula.serve.infer.ModelSignature;
import io.mobula.workflow.AssetCheck;
import io.mobula.workflow.Mlflow;
import io.mobula.workflow.ModelVersion;
import io.mobula.workflow.Models;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The version of a model that a deploy has chosen, with a temporary copy of its files.
 *
 * @param reference such as {@code delays@7}, or {@code models:/delays/7} for a version in MLflow
 */
record DeployedModel(String reference, LastingFolder temporary) implements AutoCloseable {
    /** The name under which replicas find the files. */
    static final String FOLDER = "model";

    private interface Source {
        /** Writes the files, and returns the reference of their version. */
        String copyTo(Path folder) throws IOException;
    }

    static boolean isInMlflow(String reference) {
        return reference.startsWith(Registry.SCHEME);
    }

    /** The name of the model in a reference. */
    static String nameIn(String reference) {
        return isInMlflow(reference) ? Registry.modelOf(reference) : reference.replaceFirst("@[^@]*$", "");
    }

    /** Throws {@code IllegalArgumentException} if a deployment names a server that it does not use. */
    static void checkServer(Optional<String> reference, Optional<Mlflow> mlflow) {
        if (mlflow.isPresent() && reference.filter(DeployedModel::isInMlflow).isEmpty())
            throw new IllegalArgumentException("The option mlflow needs a model such as models:/delays@champion");
    }

    /** Resolves the reference. Throws {@link ServeException} if the version is blocked. */
    static DeployedModel fetch(Mobula mobula, String reference, Optional<Mlflow> mlflow) {
        if (isInMlflow(reference)) {
            Mlflow server = mlflow.orElseGet(Mlflow::fromEnvironment);
            return copy(reference, folder -> server.download(reference, folder));
        }
        ModelVersion version = Models.on(mobula).get(reference);
        refuseIfBlocked(version);
        return copy(version.reference(), folder -> {
            version.copyTo(folder);
            return version.reference();
        });
    }

    /** Throws {@link ServeException} if the model of a canary or a shadow has failed a blocking check since its deploy. */
    static void checkPromotion(Mobula mobula, String reference) {
        if (!isInMlflow(reference)) Models.on(mobula).find(reference).ifPresent(DeployedModel::refuseIfBlocked);
    }

    private static void refuseIfBlocked(ModelVersion version) {
        Optional<AssetCheck> check = version.blockedBy();
        if (check.isPresent())
            throw refusal(
                    version.reference(),
                    "It has failed the check '" + check.get().name() + "'. Deploy a version that has passed",
                    null);
    }

    /** The version that a reference names now in MLflow, such as {@code models:/delays/7}. */
    static String resolveInMlflow(String reference, Optional<Mlflow> mlflow) {
        URI server = URI.create(mlflow.orElseGet(Mlflow::fromEnvironment).toString());
        try (var client = new MlflowClient(server, System.getenv())) {
            return new Registry(client).resolve(reference).reference();
        } catch (IOException failure) {
            throw new IllegalArgumentException(
                    "The version of " + reference + " is unknown. " + failure.getMessage(), failure);
        }
    }

    private static DeployedModel copy(String reference, Source source) {
        try {
            var temporary = LastingFolder.create("model");
            try {
                return new DeployedModel(source.copyTo(temporary.path().resolve(FOLDER)), temporary);
            } catch (IOException | RuntimeException failure) {
                temporary.close();
                throw failure;
            }
        } catch (IOException failure) {
            throw refusal(reference, "Its files cannot be copied: " + failure, failure);
        }
    }

    Path folder() {
        return temporary.path().resolve(FOLDER);
    }

    /** Opens the model once, so that a wrong one fails before anything is deployed. Clients see its number as the version. */
    ModelSignature signature() {
        try (var server = new ModelServer(folder())) {
            return server.signature().version(reference.replaceFirst(".*[@/]", ""));
        } catch (IOException | RuntimeException failure) {
            String other = Files.exists(folder().resolve("MLmodel")) ? ". Or add \"python: mlflow\" to its entry" : "";
            throw refusal(reference, failure.getMessage() + other, failure);
        }
    }

    private static ServeException refusal(String reference, String why, @Nullable Throwable cause) {
        return new ServeException(
                ServeException.Code.MODEL_NOT_SERVABLE, "Model " + reference + " cannot be deployed. " + why, cause);
    }

    @Override
    public void close() {
        temporary.close();
    }
}
