package io.mobula.python.serve;

import io.mobula.api.Mobula;
import io.mobula.python.PythonModel;
import io.mobula.serve.Deployment;
import io.mobula.serve.Handle;
import io.mobula.workflow.Workflows;
import io.mobula.workflow.folder.LocalFiles;
import io.mobula.yaml.YamlNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The key {@code model: {run: ID}}: the {@code checkpoint} in the result of a run, such as the best one of a sweep. */
record RunCheckpoint(String run) {
    static RunCheckpoint read(YamlNode model) {
        model.allow(List.of("run"));
        return new RunCheckpoint(model.get("run").text());
    }

    /** The deployment stores a copy of the checkpoint, so it outlives the run */
    Handle<PythonModel> deploy(ReplicaPlan plan, Deployment<PythonModel> deployment, Mobula mobula) {
        Object checkpoint = find(mobula);
        try {
            Path folder = Files.createTempDirectory("mobula-model-");
            try {
                ModelValue.write(checkpoint, folder);
                Optional<String> name = Optional.of(ModelValue.FILE);
                return new ReplicaPlan(plan.source(), plan.target(), plan.arguments(), name, plan.routes())
                        .deploy(deployment.file(folder.resolve(ModelValue.FILE)));
            } finally {
                LocalFiles.delete(folder);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException("Could not copy the checkpoint of run " + run + ": " + failure, failure);
        }
    }

    private Object find(Mobula mobula) {
        Object result = Workflows.on(mobula)
                .find(run)
                .orElseThrow(
                        () -> new IllegalArgumentException("There is no run " + run + ". `mobula runs` lists them"))
                .result(Duration.ZERO);
        Object checkpoint = result instanceof Map<?, ?> fields ? fields.get("checkpoint") : null;
        if (checkpoint == null)
            throw new IllegalArgumentException(
                    "The result of run " + run + " has no checkpoint. Let the trials or the ranks report one");
        return checkpoint;
    }
}
