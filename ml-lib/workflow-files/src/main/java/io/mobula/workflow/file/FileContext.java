package io.mobula.workflow.file;

import io.mobula.workflow.file.body.InputField;
import io.mobula.workflow.file.reading.Problems;
import io.mobula.workflow.file.spi.FileExtension;
import io.mobula.workflow.file.spi.SourceFile;
import io.mobula.yaml.YamlNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The file whose steps are being read.
 *
 * @param path its path within the reader's files
 * @param defaults the policies of tasks that do not set them
 */
record FileContext(
        WorkflowReader reader,
        Path path,
        YamlNode root,
        Map<String, InputField> inputs,
        Map<String, PolicyReader.Change> defaults,
        List<FileExtension.Section> sections)
        implements SourceFile {
    /** Opens the section of each extension. */
    FileContext(
            WorkflowReader reader,
            Path path,
            YamlNode root,
            Map<String, InputField> inputs,
            Map<String, PolicyReader.Change> defaults) {
        this(reader, path, root, inputs, defaults, new ArrayList<>());
        for (FileExtension extension : StepKinds.EXTENSIONS)
            sections.add(extension.open(this, root.find(extension.setting().key)));
    }

    Problems problems() {
        return reader.problems();
    }

    @Override
    public <S extends FileExtension.Section> S section(Class<S> type) {
        return sections.stream()
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElseThrow();
    }

    @Override
    public Optional<Path> location() {
        FileSet files = reader.files();
        return files.isOnDisk()
                ? Optional.of(files.onDisk(path).toAbsolutePath().normalize())
                : Optional.empty();
    }

    @Override
    public boolean hasCatalog() {
        return reader.hasCatalog();
    }

    @Override
    public boolean isOnlyStep(String name) {
        return root.find("steps")
                .filter(steps -> steps.isMapping() && steps.fields().size() == 1 && steps.has(name))
                .isPresent();
    }

    @Override
    public Class<?> findClass(YamlNode name) {
        return reader.classes().find(name);
    }

    @Override
    public void store(String name, byte[] bytes) {
        reader.files().contents().put(storedName(name), bytes);
    }

    @Override
    public void need(Path folder) {
        reader.files().need(folder);
    }

    @Override
    public byte[] stored(String name) {
        return Objects.requireNonNull(reader.files().contents().get(storedName(name)));
    }

    /** No file has this name. */
    private String storedName(String name) {
        return "\0" + name + " " + path;
    }

    @Override
    public byte[] read(YamlNode node, String name) {
        return read(node, name, FileSet.MOST_MIB);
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
