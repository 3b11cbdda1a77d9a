package io.mobula.serve;

import io.mobula.api.Mobula;
import io.mobula.serve.infer.ModelSignature;
import io.mobula.serve.replica.LocalFiles;
import io.mobula.workflow.AssetCheck;
import io.mobula.workflow.ModelVersion;
import io.mobula.workflow.Models;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The version of a model that a deploy has chosen, with a temporary copy of its files. */
record DeployedModel(ModelVersion version, Path temporary) implements AutoCloseable {
    /** The name under which replicas find the files. */
    static final String FOLDER = "model";

    /** Resolves the reference. Throws {@link ServeException} if the version is blocked. */
    static DeployedModel fetch(Mobula mobula, String reference) {
        ModelVersion version = Models.on(mobula).get(reference);
        Optional<AssetCheck> check = version.blockedBy();
        if (check.isPresent())
            throw refusal(
                    version,
                    "It has failed the check '" + check.get().name() + "'. Deploy a version that has passed",
                    null);
        try {
            var model = new DeployedModel(version, Files.createTempDirectory("mobula-model-"));
            try {
                version.copyTo(model.folder());
                return model;
            } catch (IOException | RuntimeException failure) {
                model.close();
                throw failure;
            }
        } catch (IOException failure) {
            throw refusal(version, "Its files cannot be copied: " + failure, failure);
        }
    }

    Path folder() {
        return temporary.resolve(FOLDER);
    }

    /** Opens the model once, so that a wrong one fails before anything is deployed. Clients see its number as the version. */
    ModelSignature signature() {
        try (var server = new ModelServer(folder())) {
            return server.signature().version(Integer.toString(version.number()));
        } catch (IOException | RuntimeException failure) {
            throw refusal(version, String.valueOf(failure.getMessage()), failure);
        }
    }

    private static ServeException refusal(ModelVersion version, String why, @Nullable Throwable cause) {
        return new ServeException(
                ServeException.Code.MODEL_NOT_SERVABLE,
                "Model " + version.reference() + " cannot be deployed. " + why,
                cause);
    }

    @Override
    public void close() {
        LocalFiles.delete(temporary);
    }
}
