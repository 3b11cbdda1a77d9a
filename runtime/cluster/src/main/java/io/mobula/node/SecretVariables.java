package io.mobula.node;

import io.mobula.api.Secret;
import io.mobula.api.Secrets;
import io.mobula.api.spi.SecretMask;
import io.mobula.api.spi.system.ProcessVariables;
import io.mobula.core.directory.OwnProcess;
import java.util.ArrayList;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Passes secrets to an executor in its environment variables. The control log has only their names. */
final class SecretVariables {
    /** Lists the variables that have secrets, separated by {@code =}, which no name contains. */
    private static final String LIST = "MOBULA_SECRET_VARIABLES";

    private SecretVariables() {}

    /** Replaces the names of secrets by their values. Blocks, and fails like {@link Secrets#read}. */
    static OwnProcess reveal(OwnProcess own, Function<String, Secret> secrets) {
        var variables = new TreeMap<>(own.environment());
        var names = new ArrayList<String>();
        own.environment()
                .forEach((variable, value) -> ProcessVariables.secretIn(value).ifPresent(secret -> {
                    variables.put(variable, secrets.apply(secret).reveal());
                    names.add(variable);
                }));
        if (!names.isEmpty()) variables.put(LIST, String.join("=", names));
        return new OwnProcess(own.heapBytes(), variables, own.folder(), own.detached());
    }

    /** Masks the secrets among the variables of this process in its output and failures. */
    static void mask(Map<String, String> environment) {
        for (String variable : environment.getOrDefault(LIST, "").split("=", -1))
            if (environment.containsKey(variable)) SecretMask.addToProcess(environment.get(variable));
    }
}
