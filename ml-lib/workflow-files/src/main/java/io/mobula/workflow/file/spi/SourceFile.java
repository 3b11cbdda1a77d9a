package io.mobula.workflow.file.spi;

import io.mobula.workflow.file.body.InputField;
import io.mobula.yaml.Mistake;
import io.mobula.yaml.YamlNode;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The workflow file whose steps are being read. Methods that take a node throw a {@link Mistake} at it. */
public interface SourceFile {
    /** The absolute path. Empty for a file that a run or a registration has stored; it was checked when it was on disk. */
    Optional<Path> location();

    /** By names such as {@code input.day}. */
    Map<String, InputField> inputs();

    /** Whether the outermost file has a catalog. */
    boolean hasCatalog();

    /** Whether the key {@code steps} at the top of this file has no other step. */
    boolean isOnlyStep(String name);

    /** The contents of a file that this one names. It is stored with the workflow. */
    byte[] read(YamlNode node, String name);

    /** Stores bytes with the workflow, under a name that is unique within this file. */
    void store(String name, byte[] bytes);

    /** Asks the command to offer a folder to the nodes, because it has files that are too large to store. */
    void need(Path folder);

    /** The bytes that {@link #store} got when the file was on disk. */
    byte[] stored(String name);

    Class<?> findClass(YamlNode name);

    /** The section that a {@link FileExtension} has opened for this file. */
    <S extends FileExtension.Section> S section(Class<S> type);
}
