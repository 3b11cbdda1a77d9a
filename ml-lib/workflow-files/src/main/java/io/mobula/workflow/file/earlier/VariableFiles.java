package io.mobula.workflow.file.earlier;

import java.util.Map;
import java.util.TreeMap;

/**
 * Shared variables as files of a definition, which is the only form that release {@code bab90e384} knows. They are still
 * written, because the hashes of versions contain these files, and deciders of that release read them.
 */
public final class VariableFiles {
    private static final String PREFIX = "\0vars.";

    private VariableFiles() {}

    /** The files, and a further one for each variable. */
    public static Map<String, byte[]> addTo(Map<String, byte[]> files, Map<String, byte[]> variables) {
        var all = new TreeMap<>(files);
        variables.forEach((name, value) -> all.put(PREFIX + name, value));
        return all;
    }

    /** The variables by their names. */
    public static Map<String, byte[]> read(Map<String, byte[]> files) {
        var variables = new TreeMap<String, byte[]>();
        files.forEach((path, value) -> {
            if (path.startsWith(PREFIX)) variables.put(path.substring(PREFIX.length()), value);
        });
        return variables;
    }
}
