package io.mobula.run.reads;

import io.mobula.api.spi.RunStorage;
import io.mobula.run.log.Digests;
import io.mobula.run.log.HashInput;
import io.mobula.run.log.StepReads.Kind;
import io.mobula.run.log.StepReads.Read;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Computes the digests of {@link Read}s from the disk. They are stored, so their form stays. */
record FileDigests(RunStorage storage) {
    /** More data counts by its sizes and times, unless the step declares it. */
    static final long MAX_HASHED_BYTES = 256 << 20;

    private static final long MAX_APPENDED_BYTES = 16 << 20;
    private static final int DIGITS = 24;
    private static final String EXISTS = "exists";
    private static final Set<String> DATABASES = Set.of(".db", ".ddb", ".duckdb", ".sqlite", ".sqlite3");

    static boolean isDatabase(Path file) {
        return DATABASES.contains(FileTree.type(file));
    }

    /** The digest that the read has now, at this path. */
    String of(Read read, Path path) throws IOException {
        return switch (read.kind()) {
            case DECLARED -> ofTree(read, path, FileTree.declared(path));
            case CONTENTS, NAMES, UNOPENED -> ofTree(read, path, FileTree.named(path));
            case WRITTEN, READ_BACK -> ofWritten(read, path);
            case PACKAGE -> Files.exists(path) ? EXISTS : "";
            case OF_PROJECT -> throw new IllegalArgumentException(read + " is not on the disk");
        };
    }

    private String ofTree(Read read, Path root, Optional<FileTree> tree) throws IOException {
        if (tree.isEmpty()) return "too many files";
        if (tree.get().size() == 0) return "";
        var counted = new TreeMap<>(tree.get().files());
        List<String> types = read.types();
        if (!types.isEmpty()) counted.keySet().removeIf(file -> !types.contains(FileTree.type(file)));
        if (read.kind() != Kind.DECLARED)
            counted.keySet().removeIf(file -> FileTree.isHidden(file) && !file.equals(root));
        boolean isHashed = read.kind() == Kind.DECLARED
                || counted.values().stream()
                                .mapToLong(FileTree.Stamp::sizeBytes)
                                .sum()
                        <= MAX_HASHED_BYTES;
        var hash = new HashInput();
        for (Map.Entry<Path, FileTree.Stamp> file : counted.entrySet()) {
            hash.text(root.relativize(file.getKey()).toString());
            if (read.kind() != Kind.NAMES) hash.text(isHashed ? storage.hashFile(file.getKey()) : stamp(file.getKey()));
        }
        return hash.sha256().substring(0, DIGITS);
    }

    /** Other steps may add to a folder, a database or a log without undoing this step's work. */
    private String ofWritten(Read read, Path path) throws IOException {
        if (!Files.isRegularFile(path) || isDatabase(path)) return Files.exists(path) ? EXISTS : "";
        long sizeBytes = Files.size(path);
        if (sizeBytes <= read.sizeBytes() || read.sizeBytes() > MAX_APPENDED_BYTES)
            return sizeBytes > MAX_HASHED_BYTES
                    ? stamp(path)
                    : storage.hashFile(path).substring(0, DIGITS);
        try (InputStream in = Files.newInputStream(path)) {
            return Digests.hex(Digests.sha256(in.readNBytes((int) read.sizeBytes())))
                    .substring(0, DIGITS);
        }
    }

    private static String stamp(Path file) throws IOException {
        return Files.size(file) + " " + Files.getLastModifiedTime(file).toMillis();
    }
}
