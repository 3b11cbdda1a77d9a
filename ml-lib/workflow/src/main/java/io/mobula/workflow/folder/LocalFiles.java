package io.mobula.workflow.folder;

import io.mobula.api.spi.PrintableText;
import io.mobula.workflow.FolderFile;
import io.mobula.workflow.artifact.VerifiedInput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** Copies files between this machine and a store. */
public final class LocalFiles {
    private LocalFiles() {}

    /** All files below a folder, by their relative paths. Refuses links and special files. */
    public static SortedMap<String, Path> list(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) throw refusal(folder, "it is not a folder");
        Path top = folder.toRealPath();
        var files = new TreeMap<String, Path>();
        Files.walkFileTree(top, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (attributes.isSymbolicLink())
                    throw refusal(file, "it is a symbolic link. Replace it by a copy, or put its target by name");
                String path = top.relativize(file)
                        .toString()
                        .replace(top.getFileSystem().getSeparator(), "/");
                if (!isPathOf(top, path, file))
                    throw refusal(file, "its name is not valid text. Rename it, or set LC_ALL=C.UTF-8");
                files.put(FolderPaths.check(path), file);
                return FileVisitResult.CONTINUE;
            }
        });
        return files;
    }

    private static boolean isPathOf(Path top, String path, Path file) {
        try {
            return top.resolve(path).equals(file);
        } catch (InvalidPathException unmappable) {
            return false;
        }
    }

    public static FolderFile save(StoreKeys store, String path, Path file) throws IOException {
        FolderPaths.check(path);
        BasicFileAttributes before = attributes(file);
        Blobs.Blob blob = Blobs.contents(store).write(out -> {
            Files.copy(file, out);
            BasicFileAttributes after = attributes(file);
            if (after.size() != before.size()
                    || !after.lastModifiedTime().equals(before.lastModifiedTime())
                    || !Objects.equals(after.fileKey(), before.fileKey()))
                throw refusal(file, "it has changed while it was read. Try again when its writer has finished");
        });
        return new FolderFile(path, blob.sha256(), blob.sizeBytes());
    }

    /** Writes stored files into a folder that is empty or does not exist. */
    public static void copy(StoreKeys store, List<FolderFile> files, Path folder) throws IOException {
        Files.createDirectories(folder);
        try (var entries = Files.list(folder)) {
            if (entries.findAny().isPresent())
                throw new IOException(PrintableText.of("Could not copy files to " + folder
                        + ": that folder is not empty. Give an empty or a new one"));
        }
        Parallel.forEach(files, "Copied", file -> {
            Path target = folder.resolve(file.path());
            Files.createDirectories(target.toAbsolutePath().getParent());
            Files.createFile(target); // fails where the file system takes two of the paths for the same
            try {
                var _ = Blobs.contents(store).read(file.sha256(), "File " + file.path(), in -> {
                    try (var out = Files.newOutputStream(target)) {
                        return in.transferTo(out);
                    }
                });
            } catch (IOException | RuntimeException failure) {
                Files.deleteIfExists(target);
                throw failure;
            }
        });
    }

    /** Deletes a folder with its contents, without following links. */
    public static void delete(Path folder) throws IOException {
        try (var paths = Files.walk(folder)) {
            for (Path path : paths.toList().reversed()) Files.delete(path);
        }
    }

    public static boolean hasContents(Path file, FolderFile stored) throws IOException {
        if (attributes(file).size() != stored.sizeBytes()) return false;
        try (InputStream in = Files.newInputStream(file)) {
            return new VerifiedInput(in).hasHash(stored.sha256());
        }
    }

    private static BasicFileAttributes attributes(Path file) throws IOException {
        if (Files.notExists(file)) throw refusal(file, "it does not exist");
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        if (!attributes.isRegularFile()) throw refusal(file, "it is not a regular file");
        return attributes;
    }

    private static IOException refusal(Path file, String why) {
        return new IOException(PrintableText.of("Could not save " + file + ": " + why));
    }
}
