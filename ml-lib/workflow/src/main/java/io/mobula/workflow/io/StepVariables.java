package io.mobula.workflow.io;

import io.mobula.api.Mobula;
import io.mobula.api.Secret;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.system.ProcessVariables;
import io.mobula.workflow.StepContext;
import io.mobula.workflow.catalog.StepLocations;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** The environment variables that tell a process about the step that runs on this thread. */
public final class StepVariables {
    private StepVariables() {}

    /** @param folder takes the lists that are too long for a variable */
    public static void set(Map<String, String> variables, Path folder) throws IOException {
        StepContext.find().ifPresent(step -> {
            variables.put("MOBULA_IDEMPOTENCY_KEY", step.idempotencyKey());
            variables.put(
                    ProjectName.VARIABLE,
                    RunStorage.of(Mobula.current()).project().text());
            variables.put("MOBULA_ATTEMPT", Integer.toString(step.attempt()));
        });
        // Without it, a step that calls `mobula` would use the cluster's token from the node's folder.
        String token = System.getProperty(ProcessVariables.JOB_TOKEN_PROPERTY);
        if (token != null) variables.put(ProcessVariables.JOB_TOKEN, token);
        PartitionVariables.set(variables, folder);
        StepLocations.setVariables(variables, folder);
    }

    /** @param secrets the name of the secret for each variable */
    public static void setSecrets(Map<String, String> variables, Map<String, String> secrets) {
        secrets.forEach(
                (name, secret) -> variables.put(name, Secret.read(secret).reveal()));
    }
}
