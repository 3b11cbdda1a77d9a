package io.mobula.folders;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;

import io.mobula.api.spi.AtomicFile;
import io.mobula.folders.proto.IndexedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The files that work has written in a copy after the end of its program, until a later program of that folder collects
 * them. Each copy has a folder here. The index beside it has the program's last known version of each file.
 */
record LeftFiles(Path folder) {
    private static final String INDEX = ".index";

    /** @param known the index of the copy, which has not yet taken these changes */
    void add(String name, FolderIndex known, Collection<IndexedFile> changed) throws IOException {
        Path own = Files.createDirectories(folder).resolve(name);
        if (!Files.exists(Path.of(own + INDEX))) known.save(Path.of(own + INDEX));
        for (IndexedFile file : changed) {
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

    /** Returns the paths that it has written in the copy. A file that the user has changed too gets a further ending. */
    List<String> deliver(FolderIndex copy, Sender sender) throws IOException {
        var written = new ArrayList<String>();
        for (Path own : below(folder, 1, Files::isDirectory)) {
            FolderIndex known = FolderIndex.read(Path.of(own + INDEX));
            var taken = new HashMap<Path, Optional<FileStatus>>();
            int first = written.size();
            for (Path file : below(own, Integer.MAX_VALUE, Files::isRegularFile)) {
                taken.put(file, FileStatus.of(file));
                String path = own.relativize(file).toString();
                boolean isEdited = Entries.travels(copy.entry(path))
                        && !Entries.haveSameContent(copy.entry(path), known.entry(path));
                written.add(isEdited ? path + "." + own.getFileName() : path);
                Path place = copy.root().resolve(written.getLast());
                Files.createDirectories(place.resolveSibling(""));
                Files.copy(file, place, COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
            }
            if (taken.isEmpty()) continue;
            sender.send();
            written.subList(first, written.size()).forEach(path -> known.put(copy.get(path)));
            known.save(Path.of(own + INDEX));
            for (var file : taken.entrySet()) // the work may have written it again meanwhile
            if (FileStatus.of(file.getKey()).equals(file.getValue())) Files.delete(file.getKey());
        }
        return written;
    }

    private static List<Path> below(Path top, int depth, Predicate<Path> test) throws IOException {
        if (!Files.exists(top)) return List.of();
        try (Stream<Path> all = Files.walk(top, depth)) {
            return all.skip(1).filter(test).sorted().toList();
        }
    }
}
