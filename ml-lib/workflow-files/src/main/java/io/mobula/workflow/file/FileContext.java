package io.mobula.workflow.file;

import io.mobula.python.PythonProject;
import io.mobula.workflow.file.body.InputField;
import io.mobula.yaml.YamlNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/**
 * The file whose steps are being read.
 *
 * @param path its path within the reader's files
 * @param inputs by names such as {@code input.day}
 * @param defaults the policies of tasks that do not set them
 */
record FileContext(
        WorkflowReader reader,
        Path path,
        Map<String, InputField> inputs,
        Map<String, PolicyReader.Change> defaults,
        FileProject project) {
    Problems problems() {
        return reader.problems();
    }

    /** The Python project of this file. Throws a mistake at its key, or else at this node. */
    PythonProject python(YamlNode step) {
        return project.get(step);
    }

    /** The checked text {@code module:name}. */
    String pythonTarget(YamlNode node) {
        return project.target(node);
    }

    /** The path of a file that this one names. */
    Path resolve(YamlNode node, String name) {
        return node.checked(() -> path.resolveSibling(name).normalize());
    }

    /** The contents of a file that this one names. */
    byte[] read(YamlNode node, String name, int mostMib) {
        Path file = resolve(node, name);
        try {
            return reader.files().read(file, mostMib);
        } catch (IOException unreadable) {
            throw node.mistake(reader.files().onDisk(file) + " cannot be read: " + unreadable.getMessage());
        }
    }
}
