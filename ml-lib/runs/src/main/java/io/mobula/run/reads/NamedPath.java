package io.mobula.run.reads;

import io.mobula.api.spi.ReadWatch;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.log.StepReads;
import io.mobula.run.log.StepReads.Kind;
import io.mobula.run.log.StepReads.Read;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * A path in the values of a running attempt. A file that has changed at the end was an output, and any other was an
 * input. In a folder, the kernel tells which files were opened.
 *
 * @param before its files when it was named
 */
record NamedPath(Path path, FileTree before, Optional<ReadWatch> watch) {
    /** More files of a folder share one fact, or of outputs none. */
    private static final int MAX_SINGLE_FILES = 50;

    /** Empty if the folder has too many files. */
    static Optional<NamedPath> begin(Path path, RunStorage storage) throws IOException {
        return FileTree.named(path)
                .map(tree -> new NamedPath(
                        path, tree, tree.isFolder() ? ReadTracker.watch(storage, tree.folders()) : Optional.empty()));
    }

    /** A read that still lacks its digest. */
    static Read read(Kind kind, String path) {
        String folder = path.startsWith("/") ? "" : Path.of("").toAbsolutePath().toString();
        return new Read(kind, path, "", 0, List.of(), folder);
    }

    static Read written(Path path) {
        Read read = read(Kind.WRITTEN, path.toString());
        return new Read(read.kind(), read.path(), "", path.toFile().length(), List.of(), read.workingFolder());
    }

    /**
     * The reads, which still lack their digests.
     *
     * @param countsNewFiles whether a further file in the folder is a change
     */
    StepReads end(boolean countsNewFiles) throws IOException {
        Optional<Set<Path>> opened = watch.flatMap(ReadWatch::opened);
        FileTree after = FileTree.named(path).orElse(null);
        if (after == null) return new StepReads(List.of(written(path)), List.of(ReadTracker.tooLarge(path)));
        if (before.isFolder() && after.isFolder()) return ofFolder(after, opened, countsNewFiles);
        if (before.hasSameFiles(after)) return new StepReads(List.of(read(Kind.CONTENTS, path.toString())), List.of());
        var reads = new ArrayList<>(List.of(written(path)));
        after.files().keySet().stream().limit(MAX_SINGLE_FILES).forEach(file -> reads.add(written(file)));
        boolean isShared = FileDigests.isDatabase(path) && Files.exists(path);
        return new StepReads(reads, isShared ? List.of("the database " + path + ", which it also writes") : List.of());
    }

    private StepReads ofFolder(FileTree after, Optional<Set<Path>> opened, boolean countsNewFiles) {
        List<Path> changed = after.files().keySet().stream()
                .filter(file -> !isUnchanged(file, after))
                .toList();
        List<Path> inputs = after.files().keySet().stream()
                .filter(file ->
                        isUnchanged(file, after) && opened.orElse(Set.of()).contains(file))
                .toList();
        var reads = new ArrayList<Read>();
        var unseen = new ArrayList<String>();
        if (!inputs.isEmpty()) {
            List<String> types =
                    inputs.stream().map(FileTree::type).distinct().sorted().toList();
            if (inputs.size() > MAX_SINGLE_FILES) reads.add(ofTypes(Kind.CONTENTS, types));
            else {
                inputs.forEach(file -> reads.add(read(Kind.CONTENTS, file.toString())));
                if (countsNewFiles) reads.add(ofTypes(Kind.NAMES, types));
                else unseen.add("new files in " + path + ", which all partitions share");
            }
        } else if (before.hasSameFiles(after)) reads.add(read(Kind.CONTENTS, path.toString()));
        else if (opened.isEmpty()) unseen.add("the files in " + path + ", where it also writes");
        if (!before.hasSameFiles(after)) reads.add(written(path));
        changed.stream().limit(MAX_SINGLE_FILES).forEach(file -> reads.add(written(file)));
        return new StepReads(reads, unseen);
    }

    private boolean isUnchanged(Path file, FileTree after) {
        return Objects.equals(before.files().get(file), after.files().get(file));
    }

    private Read ofTypes(Kind kind, List<String> types) {
        Read read = read(kind, path.toString());
        return new Read(kind, read.path(), "", 0, types, read.workingFolder());
    }
}
