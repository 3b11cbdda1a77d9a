package io.mobula.folders;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;

import io.mobula.api.spi.AtomicFile;
import io.mobula.folders.proto.FileEntry;
import io.mobula.folders.proto.FileKind;
import io.mobula.folders.proto.IndexedFile;
import io.mobula.system.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The files that work has written in a copy after the end of its program, until a later program of that folder collects
 * them. Each copy has a folder here. The index beside it has the program's last known version of each file.
 */
record LeftFiles(Path folder) {
    private static final String INDEX = ".index";

    /** Call it before the index of the copy takes a change that the program lacks. */
    void begin(String name, FolderIndex known) throws IOException {
        Path saved = Files.createDirectories(folder).resolve(name + INDEX);
        if (!Files.exists(saved)) known.save(saved);
    }

    Map<String, Long> times() throws IOException {
        var times = new HashMap<String, Long>();
        for (Path own : below(folder, 1, Files::isDirectory))
            for (Path file : below(own, Integer.MAX_VALUE, Files::isRegularFile))
                times.merge(own.relativize(file).toString(), file.toFile().lastModified(), Math::max);
        return times;
    }

    /** Deletes the files that this newer state of a path replaces. */
    void forget(String name, FileEntry newer) throws IOException {
        Path kept = folder.resolve(name).resolve(newer.getPath());
        if (Files.isRegularFile(kept) || (Files.isDirectory(kept) && newer.getKind() != FileKind.FOLDER))
            FileTrees.delete(kept);
    }

    /** Keeps a file under another name, because the copy gets the version of another node. */
    void setAside(String name, String path) throws IOException {
        Path kept = folder.resolve(name).resolve(path);
        if (Files.exists(kept)) Files.move(kept, Path.of(kept + ".left-" + UUID.randomUUID()));
    }

    void add(String name, FolderIndex known, Collection<IndexedFile> changed) throws IOException {
        begin(name, known);
        Path own = folder.resolve(name);
        for (IndexedFile file : changed)
            if (file.getEntry().getKind() != known.kind(file.getEntry().getPath())) forget(name, file.getEntry());
        for (IndexedFile file : changed) {
            if (file.getEntry().getKind() != FileKind.FILE) continue;
            Path draft = Path.of(own + ".part");
            Path kept = own.resolve(file.getEntry().getPath());
            Files.createDirectories(kept.resolveSibling(""));
            Files.copy(
                    known.root().resolve(file.getEntry().getPath()),
                    draft,
                    COPY_ATTRIBUTES,
                    StandardCopyOption.REPLACE_EXISTING);
            AtomicFile.rename(draft, kept);
        }
    }

    /** Returns when the program has the changes of the copy. */
    interface Sender {
        void send() throws IOException;
    }

    /** Returns the paths that have arrived. A file that the user has changed too, or later work, gets a further ending. */
    List<String> deliver(FolderIndex copy, Map<String, Long> newest, Sender sender) throws IOException {
        var written = new ArrayList<String>();
        for (Path own : below(folder, 1, Files::isDirectory)) {
            FolderIndex known = FolderIndex.read(Path.of(own + INDEX));
            var taken = new ArrayList<Taken>();
            for (Path file : below(own, Integer.MAX_VALUE, Files::isRegularFile)) {
                String path = own.relativize(file).toString();
                boolean isEdited = Entries.travels(copy.entry(path))
                        && !Entries.haveSameContent(copy.entry(path), known.entry(path));
                boolean isOlder = file.toFile().lastModified() < newest.getOrDefault(path, 0L);
                taken.add(new Taken(
                        file, FileStatus.of(file), isEdited || isOlder ? path + "." + own.getFileName() : path));
                Path place = copy.root().resolve(taken.getLast().path);
                Files.createDirectories(place.resolveSibling(""));
                Files.copy(file, place, COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
            }
            if (taken.isEmpty()) continue;
            sender.send();
            taken.removeIf(one -> !Entries.travels(copy.entry(one.path))); // a newer rule keeps it here
            taken.forEach(one -> known.put(copy.get(one.path)));
            known.save(Path.of(own + INDEX));
            for (Taken one : taken) {
                written.add(one.path);
                one.deleteUnlessWrittenAgain();
            }
        }
        return written;
    }

    private record Taken(Path file, Optional<FileStatus> status, String path) {
        void deleteUnlessWrittenAgain() throws IOException {
            if (FileStatus.of(file).equals(status)) Files.delete(file);
        }
    }

    private static List<Path> below(Path top, int depth, Predicate<Path> test) throws IOException {
        if (!Files.exists(top)) return List.of();
        try (Stream<Path> all = Files.walk(top, depth)) {
            return all.skip(1).filter(test).sorted().toList();
        }
    }
}
