package io.mobula.serve.replica;

import io.mobula.api.Mobula;
import io.mobula.api.Secret;
import io.mobula.api.spi.DetachedProcesses;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.ThisProgram;
import io.mobula.api.spi.system.ProcessVariables;
import io.mobula.serve.ReplicaContext;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides which variables of a deployment its replicas get in their processes, and reads the secrets among them. */
public final class ReplicaVariables {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaVariables.class);

    /** These variables are Mobula's settings. Other values than the node's could keep a process from joining it. */
    private static final String RESERVED = "MOBULA_";

    private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

    private ReplicaVariables() {}

    /**
     * The variables for the process of each replica; none if replicas share their process. Warns once of those that only
     * {@link ReplicaContext} will show.
     *
     * <p>Failure: {@code ValueException} if a secret is missing.
     */
    public static Map<String, String> ofProcesses(Mobula mobula, String deployment, Map<String, String> all) {
        if (all.isEmpty()) return Map.of();
        var _ = revealed(all, secret -> mobula.secrets().read(secret)); // fails before anything is deployed
        var real = new TreeMap<>(all);
        real.keySet().removeIf(variable -> variable.startsWith(RESERVED));
        var reserved = new TreeSet<>(all.keySet());
        reserved.removeAll(real.keySet());
        if (!reserved.isEmpty())
            warn(
                    deployment,
                    reserved,
                    "names that begin with MOBULA_ are reserved for the node's settings. Choose other names");
        if (real.isEmpty()) return Map.of();
        try {
            ProcessVariables.check(real);
        } catch (IllegalArgumentException unfit) {
            warn(deployment, real.keySet(), String.valueOf(unfit.getMessage()));
            return Map.of();
        }
        if (mobula instanceof DetachedProcesses session && session.hasDetachedProcesses()) return Map.copyOf(real);
        warn(
                deployment,
                real.keySet(),
                "embedded replicas run in this program's process. Start the program with these variables, or deploy on a cluster");
        return Map.of();
    }

    private static void warn(String deployment, Set<String> variables, String why) {
        String text =
                "Deployment %s: System.getenv, native libraries and child processes do not see %s, only ReplicaContext.environment() and Python replicas do: %s"
                        .formatted(deployment, PrintableText.of(String.join(", ", variables)), why);
        if (!WARNED.add(text)) return;
        LOG.warn("{}", text);
        ThisProgram.resetAtEnd(WARNED::clear);
    }

    /** Replaces the names of secrets by their values. */
    public static Map<String, String> revealed(Map<String, String> variables, Function<String, Secret> secrets) {
        var revealed = new HashMap<>(variables);
        revealed.replaceAll((_, value) -> ProcessVariables.secretIn(value)
                .map(secret -> secrets.apply(secret).reveal())
                .orElse(value));
        return revealed;
    }
}
