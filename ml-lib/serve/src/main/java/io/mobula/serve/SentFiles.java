package io.mobula.serve;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.serve.replica.LocalFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The files of one version of a deployment, as objects of the cluster. They become durable values like all refs that a deployment captures, so a node receives equal pieces only once, even for different versions.
 *
 * @param id the same for all replicas of the version
 * @param entries folders come before their contents
 */
record SentFiles(String id, List<Entry> entries) implements LocalFiles.Source {
    static final SentFiles NONE = new SentFiles("", List.of());

    /** Files are sent in pieces of this size, so that no process needs a whole file in its heap. */
    static final int PIECE_BYTES = 16 << 20;

    /** A quarter of a program's store, which has half the size of its heap. */
    static final long LOCAL_BYTES = Runtime.getRuntime().maxMemory() / 8;

    /** Larger reads and writes would need as much native memory. */
    private static final int IO_BYTES = 256 << 10;

    private static final Duration FOREVER = Duration.ofDays(10_000);

    /** Each file with contents is at least one value in the entries of the control log. */
    private static final int MOST_ENTRIES = 1_000;

    /** @param parts the path below the folder of all files */
    record Entry(List<String> parts, Kind kind, List<ObjectRef<byte[]>> pieces) {}

    enum Kind {
        FOLDER,
        FILE,
        EXECUTABLE
    }

    /**
     * Reads files and folders with all their contents. Links are followed.
     *
     * @param localBytes this many bytes stay in the store of this process until they are saved, which spares them a copy
     */
    static SentFiles read(Mobula mobula, String deployment, List<Path> paths, long localBytes) {
        if (paths.isEmpty()) return NONE;
        var left = new AtomicLong(localBytes);
        Function<byte[], ObjectRef<byte[]>> store =
                piece -> left.addAndGet(-piece.length) >= 0 ? mobula.put(piece) : onNode(mobula, piece);
        var entries = new ArrayList<Entry>();
        for (Path root : paths) {
            try (Stream<Path> below = Files.walk(root, FileVisitOption.FOLLOW_LINKS)) {
                List<Path> found = below.limit(MOST_ENTRIES + 1).sorted().toList();
                if (entries.size() + found.size() > MOST_ENTRIES)
                    throw new IllegalArgumentException("Deployment " + deployment + " has more than " + MOST_ENTRIES
                            + " files and folders with " + root + ". Send only those that it needs, or an archive");
                for (Path path : found) entries.add(entry(store, root, path));
            } catch (IOException e) {
                throw new UncheckedIOException(
                        "Deployment " + deployment + " cannot read its file " + root + ": " + e, e);
            }
        }
        return new SentFiles(UUID.randomUUID().toString(), entries);
    }

    private static Entry entry(Function<byte[], ObjectRef<byte[]>> store, Path root, Path path) throws IOException {
        var parts = new ArrayList<String>();
        path.subpath(root.getNameCount() - 1, path.getNameCount()).forEach(part -> parts.add(part.toString()));
        if (Files.isDirectory(path)) return new Entry(parts, Kind.FOLDER, List.of());
        if (!Files.isRegularFile(path)) throw new IOException(path + " is neither a regular file nor a folder");
        var pieces = new ArrayList<ObjectRef<byte[]>>();
        try (InputStream in = Files.newInputStream(path)) {
            for (byte[] piece = nextPiece(in); piece.length > 0; piece = nextPiece(in)) pieces.add(store.apply(piece));
        }
        return new Entry(parts, Files.isExecutable(path) ? Kind.EXECUTABLE : Kind.FILE, pieces);
    }

    /** Empty at the end of the file. */
    private static byte[] nextPiece(InputStream in) throws IOException {
        int known = Math.min(in.available(), PIECE_BYTES);
        if (known == 0) return in.readNBytes(PIECE_BYTES); // some files do not know their size
        byte[] piece = new byte[known];
        for (int filled = 0; filled < known; ) {
            int read = in.read(piece, filled, Math.min(IO_BYTES, known - filled));
            if (read < 0) return Arrays.copyOf(piece, filled);
            filled += read;
        }
        return piece;
    }

    /** Moves a piece to the store of a node, because that of a program is small and does not spill to disk. */
    private static ObjectRef<byte[]> onNode(Mobula mobula, byte[] piece) {
        ObjectRef<byte[]> here = mobula.put(piece);
        try {
            // With retries, the program would keep the piece in order to run the task again.
            ObjectRef<byte[]> there =
                    mobula.task().name("send file").cpus(0).maxRetries(0).submit(() -> here.get());
            mobula.await(List.of(there), 1, FOREVER);
            if (there.state() != Future.State.SUCCESS) there.get();
            return there;
        } finally {
            here.release();
        }
    }

    /** Frees the pieces. Call it only when they are saved, or no longer needed. */
    void release() {
        for (Entry entry : entries) entry.pieces.forEach(ObjectRef::release);
    }

    /** Writes all files into an empty folder, and returns the given files and folders by their names. */
    @Override
    public Map<String, Path> writeTo(Path folder) throws IOException {
        var byName = new HashMap<String, Path>();
        for (Entry entry : entries) {
            Path path = Path.of(folder.toString(), entry.parts.toArray(String[]::new));
            if (entry.parts.size() == 1) byName.put(entry.parts.getFirst(), path);
            if (entry.kind == Kind.FOLDER) {
                Files.createDirectory(path);
                continue;
            }
            try (OutputStream out = Files.newOutputStream(path)) {
                for (ObjectRef<byte[]> piece : entry.pieces) {
                    byte[] bytes = piece.get();
                    for (int at = 0; at < bytes.length; at += IO_BYTES)
                        out.write(bytes, at, Math.min(IO_BYTES, bytes.length - at));
                }
            }
            if (entry.kind == Kind.EXECUTABLE && !path.toFile().setExecutable(true))
                throw new IOException(path + " cannot be made executable");
        }
        return Map.copyOf(byName);
    }

    @Override
    public boolean isEmpty() {
        return entries.isEmpty();
    }
}
