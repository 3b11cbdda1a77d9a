package io.mobula.run.exec;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The names of the facts in a task's fingerprint. A run records only their digests.
 *
 * @param values one for each of the {@linkplain io.mobula.run.log.StepArguments#values values}, such as "the result of
 *     load"
 */
public record FactNames(String code, List<String> values) {
    public static final String CODE = "its code";

    static final FactNames UNKNOWN = new FactNames(CODE, List.of());

    /** The digests by their names. Lambdas within a body may use a name again, so such a name gets a number. */
    Map<String, String> ofValues(List<Long> digests) {
        var named = new LinkedHashMap<String, String>();
        for (int i = 0; i < digests.size(); i++) {
            String name = i < values.size() ? values.get(i) : "the captured value number " + (i + 1);
            String digest = Long.toHexString(digests.get(i));
            named.put(named.containsKey(name) ? name + " (value " + (i + 1) + ")" : name, digest);
        }
        return named;
    }
}
