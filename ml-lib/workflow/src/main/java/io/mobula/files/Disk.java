package io.mobula.files;

import io.mobula.api.spi.AtomicFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The files that this machine has mounted. */
public enum Disk implements FileSystem {
    /** A listing leaves out broken links, pipes, devices, and files that are deleted meanwhile. */
    USUAL,
    /** A listing fails for those, so that a reader cannot take a part of its input for the whole. */
    STRICT,
    /** Only the user can read a written file. It has one writer at a time, whose draft ends with {@link AtomicFile#DRAFT}. */
    PRIVATE;

    @Override
    public Optional<FileEntry> find(Location file) throws IOException {
        Path path = file.path();
        try {
            var attributes = Files.readAttributes(path, BasicFileAttributes.class);
            return attributes.isRegularFile() ? Optional.of(entry(path, attributes)) : Optional.empty();
        } catch (NoSuchFileException missing) {
            return Optional.empty();
        } catch (FileSystemException failure) {
            for (Path above = path.getParent(); above != null; above = above.getParent())
                if (Files.isRegularFile(above)) return Optional.empty();
            throw failure;
        }
    }

    private static FileEntry entry(Path file, BasicFileAttributes attributes) {
        return new FileEntry(
                Location.of(file),
                attributes.size(),
                attributes.lastModifiedTime().toInstant(),
                attributes.size() + " bytes of " + attributes.lastModifiedTime());
    }

    @Override
    public List<FileEntry> list(Location location, int depth, Predicate<String> paths) throws IOException {
        if (!Files.isDirectory(location.path()))
            return find(location).filter(_ -> !location.isFolder()).stream().toList();
        var files = new ArrayList<FileEntry>();
        Files.walkFileTree(location.path(), Set.of(FileVisitOption.FOLLOW_LINKS), depth, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (attributes.isDirectory() || !paths.test(Location.of(file).relativeTo(location)))
                    return FileVisitResult.CONTINUE;
                if (attributes.isRegularFile()) files.add(entry(file, attributes));
                else if (Disk.this == STRICT) throw new IOException(file + " is a broken link, a pipe or a device");
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                if (Disk.this == STRICT || !(failure instanceof NoSuchFileException)) throw failure;
                return FileVisitResult.CONTINUE;
            }
        });
        files.sort(Comparator.comparing(file -> file.location().toString()));
        return files;
    }

    @Override
    public Optional<InputStream> open(Location file) throws IOException {
        try {
            return Optional.of(Files.newInputStream(file.path()));
        } catch (NoSuchFileException missing) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<InputStream> open(FileEntry file, long offset) throws IOException {
        if (!find(file.location()).map(FileEntry::version).equals(Optional.of(file.version()))) return Optional.empty();
        return Optional.of(Channels.newInputStream(
                Files.newByteChannel(file.location().path()).position(offset)));
    }

    @Override
    public void write(Location file, AtomicFile.Content content) throws IOException {
        Path path = file.path().toAbsolutePath();
        Files.createDirectories(path.getParent());
        AtomicFile target =
                this == PRIVATE ? AtomicFile.at(path).withPermissions("rw-------") : AtomicFile.shared(path);
        target.durable().write(content);
    }

    @Override
    public void delete(Location file) throws IOException {
        Files.deleteIfExists(file.path());
    }
}
