package io.mobula.config;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds environment variables that are a slip away from one of Mobula's, which is not set. Other names that begin with
 * {@code MOBULA_} may be the user's own.
 */
public final class MisspeltVariables {
    static final String PREFIX = "MOBULA_";

    /** The variables that choose a cluster, without the prefix. */
    private static final List<String> OF_CLIENTS = List.of("ADDRESS", "TOKEN", "PROJECT", "CONFIG", "DIR");

    /** A name may differ by one edit for each so many letters, and by two at most. */
    private static final int LETTERS_PER_EDIT = 5;

    private static final int MAX_EDITS = 2;

    private MisspeltVariables() {}

    /** Throws {@link ConfigInvalidException} if a variable that chooses the cluster is misspelt. */
    public static void refuseIn(Map<String, String> environment) {
        List<ConfigProblem> found = find(environment, OF_CLIENTS);
        if (!found.isEmpty()) throw new ConfigInvalidException(found);
    }

    /** @param known the right names, without the prefix */
    static List<ConfigProblem> find(Map<String, String> environment, Collection<String> known) {
        var found = new ArrayList<ConfigProblem>();
        for (Map.Entry<String, String> variable : new TreeMap<>(environment).entrySet()) {
            if (!variable.getKey().startsWith(PREFIX) || isOfKubernetes(variable.getValue())) continue;
            String name = variable.getKey().substring(PREFIX.length());
            if (known.contains(name)) continue;
            for (String right : known) {
                if (!isSlip(name, right) || environment.containsKey(PREFIX + right)) continue;
                found.add(new ConfigProblem(
                        "the environment",
                        variable.getKey(),
                        "is no variable of Mobula. Did you mean " + PREFIX + right
                                + "? If not, give it another name."));
                break;
            }
        }
        return found;
    }

    /** A numbered name is the user's own, as {@code MOBULA_ADDRESS2} is for a second cluster. */
    private static boolean isSlip(String name, String right) {
        if (name.replaceAll("_?\\d", "").equals(right)) return false;
        return ClosestMatch.edits(name, right) <= Math.min(MAX_EDITS, right.length() / LETTERS_PER_EDIT);
    }

    /** Kubernetes sets such a variable for each service, such as MOBULA_NODES_PORT for {@code mobula-nodes}. */
    private static boolean isOfKubernetes(String value) {
        return value.startsWith("tcp://") || value.startsWith("udp://");
    }
}
