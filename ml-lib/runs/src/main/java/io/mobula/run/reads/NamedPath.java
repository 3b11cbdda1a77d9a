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
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A path in the values of a running attempt. A file that has changed at the end was an output, and any other was an
 * input. The kernel tells which files were opened, and whether a changed file may be an edited input.
 *
 * @param before its files when it was named
 * @param hashes of those files, if no watch tells whether they are read
 */
record NamedPath(Path path, FileTree before, Optional<ReadWatch> watch, Counts counts, Map<Path, String> hashes) {
    /** More inputs in one folder share a fact. Further outputs count only by their folder. */
    static final int MAX_SINGLE_FILES = 50;

    /** Each constant counts more than the one before it. */
    enum Counts {
        /** For the folder of a named script. */
        OPENED_CODE,
        /** For a path in the texts of long work. */
        OPENED_FILES,
        /** For a folder that a step may never use. */
        IF_USED,
        ALL
    }

    /** Empty if the folder has too many files. */
    static Optional<NamedPath> begin(Path path, RunStorage storage, Counts counts, ReadTracker.Need need)
            throws IOException {
        FileTree tree = FileTree.named(path).orElse(null);
        if (tree == null) return Optional.empty();
        var folders = new ArrayList<Path>();
        for (Path folder : tree.folders()) folders.addAll(List.of(folder, folder.resolve(FileTree.COMPILED)));
        if (Files.isRegularFile(path) && (counts == Counts.OPENED_FILES || need.seesEdits()))
            folders.add(path.toRealPath().resolveSibling(""));
        Optional<ReadWatch> watch = folders.isEmpty() ? Optional.empty() : storage.watchReads(folders);
        var hashes = new HashMap<Path, String>();
        if (watch.isEmpty() && need.seesEdits() && tree.sizeBytes() <= FileDigests.MAX_HASHED_BYTES)
            for (Path file : tree.files().keySet())
                if (Files.isReadable(file)) hashes.put(file, storage.hashFile(file));
        return Optional.of(new NamedPath(path, tree, watch, counts, hashes));
    }

    NamedPath counting(Counts more) {
        return more.compareTo(counts) > 0 ? new NamedPath(path, before, watch, more, hashes) : this;
    }

    /** Python opens the compiled form of a module in place of its source. */
    private static Set<Path> withSources(Set<Path> opened) {
        var all = new HashSet<>(opened);
        for (Path file : opened)
            if (file.resolveSibling("").endsWith(FileTree.COMPILED))
                all.add(file.resolveSibling("")
                        .resolveSibling(String.valueOf(file.getFileName()).replaceFirst("\\..*", ".py")));
        return all;
    }

    /** A read that still lacks its digest. */
    static Read read(Kind kind, String path) {
        String folder = path.startsWith("/") ? "" : Path.of("").toAbsolutePath().toString();
        return new Read(kind, path, "", 0, List.of(), folder);
    }

    static Read edited(Path file) {
        return read(Kind.CONTENTS, file.toString()).withDigest(StepReads.EDITED);
    }

    static Read written(Path path) {
        return output(Kind.WRITTEN, path);
    }

    static Read output(Kind kind, Path path) {
        Read read = read(kind, path.toString());
        return new Read(read.kind(), read.path(), "", path.toFile().length(), List.of(), read.workingFolder());
    }

    /**
     * The reads, which still lack their digests.
     *
     * @param countsNewFiles whether a further file in the folder is a change
     * @param isNamed says whether the work names a file itself, and so needs no listing to find it
     */
    StepReads end(boolean countsNewFiles, Predicate<Path> isNamed) throws IOException {
        Optional<Set<Path>> opened = watch.flatMap(ReadWatch::opened).map(NamedPath::withSources);
        FileTree after = FileTree.named(path).orElse(null);
        if (after == null) return new StepReads(List.of(written(path)), ReadTracker.tooLarge(path));
        if (before.isFolder() && after.isFolder())
            return counts == Counts.OPENED_FILES
                    ? ofOpened(after, opened, isNamed)
                    : ofFolder(after, opened, countsNewFiles);
        if (before.hasSameFiles(after)) {
            boolean isInput = counts != Counts.OPENED_FILES
                    || (Files.exists(path) && opened.orElse(Set.of()).contains(path.toRealPath()));
            return isInput
                    ? new StepReads(List.of(read(Kind.CONTENTS, path.toString())), List.of())
                    : new StepReads(List.of(), lost(opened));
        }
        var reads = new ArrayList<>(List.of(written(path)));
        after.files().keySet().stream().limit(MAX_SINGLE_FILES).forEach(file -> reads.add(written(file)));
        boolean isShared = FileDigests.isDatabase(path) && Files.exists(path);
        return new StepReads(reads, isShared ? List.of("the database " + path + ", which it also writes") : List.of());
    }

    /** The changed files whose old contents may have been read. Without a watch, those are all with other contents. */
    List<Path> readEarly(RunStorage storage) throws IOException {
        if (isWatched()) return changedAmong(watch.orElseThrow().readEarly());
        var files = new ArrayList<Path>();
        for (Path file : changed())
            if (!hashes.containsKey(file) || !hashes.get(file).equals(storage.hashFile(file))) files.add(file);
        return files;
    }

    /** The changed files that may have been read. Call it before they are hashed. */
    List<Path> readBack() throws IOException {
        return isWatched() ? changedAmong(watch.orElseThrow().read()) : changed();
    }

    private boolean isWatched() {
        return watch.flatMap(ReadWatch::opened).isPresent();
    }

    /** The kernel reports a link's file in its own folder. */
    private List<Path> changedAmong(Set<Path> seen) throws IOException {
        var files = new ArrayList<Path>();
        for (Path file : changed())
            if (before.isFolder()
                    ? seen.contains(file) || Files.isSymbolicLink(file)
                    : seen.contains(file.toRealPath())) files.add(file);
        return files;
    }

    /** The old files that still exist, and have changed. A database is left out, because each of its writers reads it. */
    private List<Path> changed() throws IOException {
        FileTree after = FileTree.named(path).orElse(before);
        return before.files().keySet().stream()
                .filter(file -> after.files().containsKey(file) && !isUnchanged(file, after))
                .filter(file -> !FileDigests.isDatabase(file))
                .filter(file -> counts != Counts.OPENED_CODE || PathTexts.isNamedLikeScript(file))
                .toList();
    }

    private StepReads ofOpened(FileTree after, Optional<Set<Path>> opened, Predicate<Path> isNamed) {
        List<Path> inputs = after.files().keySet().stream()
                .filter(file -> isUnchanged(file, after)
                        && (opened.orElse(Set.of()).contains(file) || Files.isSymbolicLink(file)))
                .toList();
        var reads = new ArrayList<>(outputs(after));
        for (Path file : inputs) reads.add(read(Kind.CONTENTS, file.toString()));
        List<String> types = types(inputs.stream().filter(isNamed.negate()));
        if (!types.isEmpty()) reads.add(ofTypes(Kind.NAMES, path, types));
        return new StepReads(reads, lost(opened));
    }

    private static List<String> types(Stream<Path> files) {
        return files.map(FileTree::type).distinct().sorted().toList();
    }

    private List<String> lost(Optional<Set<Path>> opened) {
        return watch.isPresent() && opened.isEmpty() ? List.of(ReadTracker.TOO_MANY) : List.of();
    }

    private StepReads ofFolder(FileTree after, Optional<Set<Path>> opened, boolean countsNewFiles) {
        boolean isOfScript = counts == Counts.OPENED_CODE;
        boolean countsAsWhole = watch.isEmpty() && (isOfScript || before.hasSameFiles(after));
        List<Path> inputs = after.files().keySet().stream()
                .filter(file -> !countsAsWhole && isUnchanged(file, after))
                .filter(file -> !isOfScript || PathTexts.isNamedLikeScript(file))
                // The kernel reports a link's file in its own folder. Without all events, any file may have been read.
                .filter(file -> opened.map(all -> all.contains(file)).orElse(true) || Files.isSymbolicLink(file))
                .toList();
        var reads = new ArrayList<>(inputs.stream()
                .map(file -> read(Kind.CONTENTS, file.toString()))
                .toList());
        if (isOfScript) return new StepReads(reads, List.of());
        var unseen = new ArrayList<String>();
        if (!inputs.isEmpty()) {
            List<String> types = types(inputs.stream());
            boolean isListed = opened.map(all -> after.folders().stream().anyMatch(all::contains))
                    .orElse(true);
            boolean countsAll = isListed && before.hasSameFiles(after);
            if (countsNewFiles) reads.add(ofTypes(Kind.NAMES, path, countsAll ? List.of() : types));
            else unseen.add("new files in " + path + ", which all partitions share");
            // Such a file may be an input that has arrived after the listing.
            after.files().keySet().stream()
                    .filter(file ->
                            countsNewFiles && isListed && !before.files().containsKey(file))
                    .filter(file -> !FileTree.isHidden(file) && types.contains(FileTree.type(file)))
                    .findFirst()
                    .ifPresent(file -> reads.add(edited(file)));
        } else if (before.hasSameFiles(after)) {
            boolean isUsed = opened.map(all -> !all.isEmpty()).orElse(true);
            if (isUsed || counts == Counts.ALL)
                reads.add(read(isUsed ? Kind.CONTENTS : Kind.UNOPENED, path.toString()));
        }
        reads.addAll(outputs(after));
        return new StepReads(reads, unseen);
    }

    private List<Read> outputs(FileTree after) {
        if (before.hasSameFiles(after)) return List.of();
        Stream<Path> files = after.files().keySet().stream().filter(file -> !isUnchanged(file, after));
        return Stream.concat(Stream.of(path), files.limit(MAX_SINGLE_FILES))
                .map(NamedPath::written)
                .toList();
    }

    private boolean isUnchanged(Path file, FileTree after) {
        return Objects.equals(before.files().get(file), after.files().get(file));
    }

    /** The read of all files that have the type of this one, in its folder. */
    static Read withNeighbours(Read file) {
        Path path = Path.of(file.path());
        return ofTypes(Kind.CONTENTS, path.resolveSibling(""), List.of(FileTree.type(path)));
    }

    /** For a read of a whole folder, that of its present types of files. So a report beside the data is no change. */
    static Read ofPresentTypes(Read read) {
        Path path = Path.of(read.path());
        if (!read.isInput() || !read.types().isEmpty() || !Files.isDirectory(path)) return read;
        try {
            return ofTypes(
                    read.kind(), path, FileTree.named(path).map(FileTree::types).orElse(List.of()));
        } catch (IOException unreadable) {
            return read;
        }
    }

    private static Read ofTypes(Kind kind, Path folder, List<String> types) {
        Read read = read(kind, folder.toString());
        return new Read(kind, read.path(), "", 0, types, read.workingFolder());
    }
}
