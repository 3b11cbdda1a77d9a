package io.mobula.run.exec;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads and writes the shared variables among the {@linkplain LoadedDefinition#files files of a definition}. They stay
 * there, because the hashes of versions contain these paths, and deciders of earlier releases read them (ADR 101).
 *
 * <p>The value of a variable is YAML in one line.
 */
public final class DefinitionFiles {
    /** Begins a path that is no file, but a variable or a packed part such as a Python project. */
    private static final String NO_FILE = "\0";

    private static final String VARIABLE = "vars.";

    private DefinitionFiles() {}

    public static void putVariable(Map<String, byte[]> files, String name, byte[] value) {
        files.put(NO_FILE + VARIABLE + name, value);
    }

    /** The values by their names. */
    public static SortedMap<String, byte[]> variables(Map<String, byte[]> files) {
        return between(NO_FILE + VARIABLE, "", files);
    }

    /** The path under which a version stores and shows an entry. */
    public static String pathInVersion(String path) {
        return path.startsWith(NO_FILE) ? "(" + path.substring(NO_FILE.length()) + ")" : path;
    }

    /** Like {@link #variables}, for the files of a version. */
    public static SortedMap<String, byte[]> variablesOfVersion(Map<String, byte[]> files) {
        return between("(" + VARIABLE, ")", files);
    }

    private static SortedMap<String, byte[]> between(String start, String end, Map<String, byte[]> files) {
        var values = new TreeMap<String, byte[]>();
        files.forEach((path, value) -> {
            if (path.startsWith(start) && path.endsWith(end))
                values.put(path.substring(start.length(), path.length() - end.length()), value);
        });
        return values;
    }
}
