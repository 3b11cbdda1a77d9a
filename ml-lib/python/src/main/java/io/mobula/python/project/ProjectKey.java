package io.mobula.python.project;

import io.mobula.yaml.YamlNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The key {@code python} at the top of a YAML file. */
public record ProjectKey(String project, Optional<String> interpreter, List<String> preload) {
    /** Throws {@link io.mobula.yaml.Mistake}. Without the key, the project is the folder of the file. */
    public static ProjectKey read(Optional<YamlNode> key) {
        if (key.isEmpty()) return new ProjectKey(".", Optional.empty(), List.of());
        YamlNode node = key.get();
        if (node.isSingle()) throw node.mistake("expected keys with values, as in {project: " + node.text() + "}");
        node.allow(List.of("project", "interpreter", "preload"));
        return new ProjectKey(
                node.find("project").map(YamlNode::text).orElse("."),
                node.find("interpreter").map(YamlNode::text),
                node.find("preload").map(YamlNode::items).orElse(List.of()).stream()
                        .map(YamlNode::text)
                        .toList());
    }

    /**
     * Packs the project. Throws {@link io.mobula.python.PythonException} or {@link IllegalArgumentException}.
     *
     * @param folder that of the YAML file
     */
    public PackedProject load(Path folder) {
        return load(folder, Set.of());
    }

    /** @param leftOut absolute paths of files that are not part of the project */
    public PackedProject load(Path folder, Set<Path> leftOut) {
        return PackedProject.of(folder.resolve(project), interpreter.map(name -> locate(name, folder)), leftOut)
                .withPreload(preload);
    }

    /** Makes the path of an interpreter absolute. A plain name is left to the {@code PATH} of each node. */
    public static String locate(String interpreter, Path folder) {
        return interpreter.contains("/")
                ? folder.resolve(interpreter).toAbsolutePath().normalize().toString()
                : interpreter;
    }
}
