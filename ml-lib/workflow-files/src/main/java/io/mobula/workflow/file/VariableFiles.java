package io.mobula.workflow.file;

import java.util.Map;
import java.util.TreeMap;

/** The shared variables of a definition as further files, so that the hash of a version covers them (ADR 101). */
final class VariableFiles {
    private static final String PREFIX = "\0vars.";

    private VariableFiles() {}

    /** The files, and a further one for each variable. */
    static Map<String, byte[]> addTo(Map<String, byte[]> files, Map<String, byte[]> variables) {
        var all = new TreeMap<>(files);
        variables.forEach((name, value) -> all.put(PREFIX + name, value));
        return all;
    }

    /** The variables by their names. */
    static Map<String, byte[]> read(Map<String, byte[]> files) {
        var variables = new TreeMap<String, byte[]>();
        files.forEach((path, value) -> {
            if (path.startsWith(PREFIX)) variables.put(path.substring(PREFIX.length()), value);
        });
        return variables;
    }
}
