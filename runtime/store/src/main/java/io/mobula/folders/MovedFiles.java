package io.mobula.folders;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.mobula.api.spi.OwnListings;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.ProgramFiles;
import io.mobula.folders.proto.FileEntry;
import io.mobula.folders.proto.FileKind;
import io.mobula.folders.proto.IndexedFile;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the files that work has moved to a path of its copy that never travels. The program would only see them vanish.
 *
 * @param changed the present state of the paths that differ from the index
 */
record MovedFiles(FolderIndex index, FolderScan rules, Map<String, IndexedFile> changed) {
    /**
     * Moves such files back, and takes their deletion out of the changes. Returns the message for the first.
     *
     * @param movedAway the files and folders that were renamed
     */
    Optional<String> undo(Set<String> movedAway) throws IOException {
        Map<Long, IndexedFile> missing = missing(movedAway);
        if (missing.isEmpty()) return Optional.empty();
        TreeMap<String, String> targets = search(missing);
        for (var move : targets.entrySet()) {
            Path place = index.root().resolve(move.getKey());
            Files.createDirectories(place.resolveSibling(""));
            Files.move(index.root().resolve(move.getValue()), place);
            for (String at = move.getKey(); !at.isEmpty(); at = Entries.parent(at)) changed.remove(at);
        }
        return Optional.ofNullable(targets.firstEntry())
                .map(move -> PrintableText.of("Work has moved " + move.getKey() + " to " + move.getValue()
                        + ", which does not come back from nodes. So the file stays where it was. Move it in the"
                        + " program, or to a path that travels"));
    }

    /** The renamed files that the changes do not have under another name, by their inodes. */
    private Map<Long, IndexedFile> missing(Set<String> movedAway) {
        var missing = new HashMap<Long, IndexedFile>();
        changed.forEach((path, now) -> {
            boolean isMoved = movedAway.contains(path) || Entries.hasAncestorIn(movedAway, path);
            if (isMoved && now.getEntry().getKind() == FileKind.ABSENT && index.kind(path) == FileKind.FILE)
                missing.put(index.get(path).getInode(), index.get(path));
        });
        changed.values().forEach(now -> missing.remove(now.getInode()));
        return missing;
    }

    /** Returns the new path for each old one. An inode's number may have been given out again, so the time must fit too. */
    private TreeMap<String, String> search(Map<Long, IndexedFile> missing) throws IOException {
        var targets = new TreeMap<String, String>();
        Files.walkFileTree(index.root(), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                if (ProgramFiles.isPlaceholder(folder)) return FileVisitResult.SKIP_SUBTREE;
                OwnListings.announce(folder);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                String path = index.root().relativize(file).toString();
                if (index.kind(path) != FileKind.ABSENT) return FileVisitResult.CONTINUE;
                Optional<FileEntry> moved = FileStatus.of(file, NOFOLLOW_LINKS)
                        .flatMap(status -> Optional.ofNullable(missing.get(status.inode()))
                                .map(IndexedFile::getEntry)
                                .filter(status::looksLike));
                if (moved.isPresent() && rules.choose(path, FileKind.FILE) == Selection.Choice.SKIP)
                    targets.put(moved.get().getPath(), path);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException gone) {
                return FileVisitResult.CONTINUE;
            }
        });
        return targets;
    }
}
