package io.mobula.workflow.file;

import io.mobula.yaml.YamlText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A workflow file with its scripts and inner workflows, by their paths from its folder. Each is read only once. */
final class FileSet {
    static final int MOST_MIB = 8;

    /** The main file on disk; empty if all files are in memory. */
    private final Optional<Path> origin;

    private final Map<String, byte[]> contents;
    private final Map<String, byte[]> variables;
    private final List<Path> readFromDisk = new ArrayList<>();
    private Optional<Path> neededFolder = Optional.empty();
    private long totalBytes;

    private FileSet(Optional<Path> origin, Map<String, byte[]> contents, Map<String, byte[]> variables) {
        this.origin = origin;
        this.contents = contents;
        this.variables = variables;
    }

    static FileSet beside(Path file) {
        return new FileSet(Optional.of(file), new TreeMap<>(), new TreeMap<>());
    }

    static FileSet stored(Map<String, byte[]> contents, Map<String, byte[]> variables) {
        return new FileSet(Optional.empty(), contents, variables);
    }

    /** The message of the exception says in a few words why the file cannot be read. */
    byte[] read(Path path, int mostMib) throws IOException {
        byte[] known = contents.get(path.toString());
        if (known != null) return known;
        if (origin.isEmpty()) throw new IOException("it was not stored with the workflow");
        byte[] bytes = YamlText.read(onDisk(path), mostMib);
        if (totalBytes + bytes.length > MOST_MIB << 20)
            throw new IOException("the files of a workflow may have " + MOST_MIB + " MiB together");
        totalBytes += bytes.length;
        readFromDisk.add(onDisk(path).toAbsolutePath().normalize());
        contents.put(path.toString(), bytes);
        return bytes;
    }

    /** False for the files that a run or a registration has stored. */
    boolean isOnDisk() {
        return origin.isPresent();
    }

    /** The path as the user would write it. */
    Path onDisk(Path path) {
        return origin.map(file -> file.resolveSibling(path)).orElse(path);
    }

    /** The absolute paths of the files that were read after the main one. */
    List<Path> parts() {
        return readFromDisk.stream().skip(1).toList();
    }

    void need(Path folder) {
        neededFolder = Optional.of(folder);
    }

    Optional<Path> neededFolder() {
        return neededFolder;
    }

    /** All files that have been read. */
    Map<String, byte[]> contents() {
        return contents;
    }

    /** The shared variables that these files read, by their names. */
    Map<String, byte[]> variables() {
        return variables;
    }
}
