package io.mobula.python.project;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The facts of a {@code pyproject.toml} that decide where a project's packages come from.
 *
 * @param isProject whether it has a table {@code [project]}, and not only inner ones such as {@code [project.urls]}
 * @param hasDependencies whether that table names a package
 * @param isOfPoetry whether it has a table {@code [tool.poetry.dependencies]}
 * @param needsNeighbours whether it may refer to other files of its folder
 */
record Pyproject(boolean isProject, boolean hasDependencies, boolean isOfPoetry, boolean needsNeighbours) {
    private static final Pyproject NONE = new Pyproject(false, false, false, false);

    /** @param text empty if there is no such file */
    static Pyproject of(String text) {
        return text.isEmpty() ? NONE : parse(Requirements.PYPROJECT, text);
    }

    /** Each program asks at its start, so a file that cannot name a package is not parsed, and counts as missing. */
    static Pyproject withPackagesIn(Path folder) throws IOException {
        Path file = folder.resolve(Requirements.PYPROJECT);
        String text = Files.isRegularFile(file) ? new String(Files.readAllBytes(file), UTF_8) : "";
        return text.contains("dependencies") ? parse(file.toString(), text) : NONE;
    }

    private static Pyproject parse(String name, String text) {
        JsonNode toml = Toml.read(name, text);
        JsonNode project = toml.path("project");
        return new Pyproject(
                project.valueStream().anyMatch(value -> !value.isObject()),
                !project.path("dependencies").isEmpty(),
                toml.path("tool").path("poetry").has("dependencies"),
                Stream.of("path", "workspace", "dynamic", "find-links").anyMatch(key -> toml.findValue(key) != null));
    }
}
