package io.mobula.python.project;

import io.mobula.api.ObjectRef;
import io.mobula.api.spi.LazyRef;
import io.mobula.run.log.Digests;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The compressed files of a project. They travel as a ref, so a node fetches them only if it lacks them, and runs and
 * deployments save them under their hash. Runs store these fields and the format.
 */
public final class Archive implements Serializable {
    private static final long serialVersionUID = 1L;

    /** Up to this size, sending the bytes costs less than counting a ref. */
    private static final int MAX_INLINE_BYTES = 2 << 10;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record File(byte[] bytes, boolean isExecutable) {}

    /** The entry for a name that ends with a slash. */
    static final File FOLDER = new File(new byte[0], false);

    /** The hash of the names and contents, which does not depend on times or on the compressor. */
    private final String sha256;

    private final byte @Nullable [] small;

    @SuppressWarnings("serial") // Mobula's codec encodes refs
    private final @Nullable ObjectRef<byte[]> large;

    Archive(String sha256, byte[] bytes) {
        this.sha256 = sha256;
        this.small = bytes.length <= MAX_INLINE_BYTES ? bytes : null;
        this.large = small == null ? new LazyRef<>(bytes) : null;
    }

    static Archive of(SortedMap<String, File> files) throws IOException {
        var bytes = new ByteArrayOutputStream();
        MessageDigest digest = Digests.newSha256();
        try (var out = new DataOutputStream(new DigestOutputStream(new DeflaterOutputStream(bytes), digest))) {
            out.writeInt(files.size());
            for (var file : files.entrySet()) {
                out.writeUTF(file.getKey());
                out.writeBoolean(file.getValue().isExecutable);
                out.writeInt(file.getValue().bytes.length);
                out.write(file.getValue().bytes);
            }
        }
        return new Archive(Digests.hex(digest.digest()), bytes.toByteArray());
    }

    static SortedMap<String, File> read(byte[] archive) throws IOException {
        var files = new TreeMap<String, File>();
        try (var in = new DataInputStream(
                new BufferedInputStream(new InflaterInputStream(new ByteArrayInputStream(archive))))) {
            for (int left = in.readInt(); left > 0; left--) {
                String name = in.readUTF();
                boolean isExecutable = in.readBoolean();
                byte[] bytes = new byte[in.readInt()];
                in.readFully(bytes);
                files.put(name, new File(bytes, isExecutable));
            }
        }
        return files;
    }

    static void write(SortedMap<String, File> files, Path folder) throws IOException {
        Files.createDirectories(folder);
        for (var file : files.entrySet()) {
            Path path = folder.resolve(file.getKey());
            boolean isFolder = file.getKey().endsWith("/");
            Files.createDirectories(isFolder ? path : path.getParent());
            if (!isFolder) Files.write(path, file.getValue().bytes);
            if (file.getValue().isExecutable && !path.toFile().setExecutable(true))
                throw new IOException("Could not make " + path + " executable");
        }
    }

    /** The files within a folder, by their paths from there. For the top, that is the given map itself. */
    static SortedMap<String, File> below(String folder, SortedMap<String, File> files) {
        if (folder.isEmpty()) return files;
        var inner = new TreeMap<String, File>();
        files.forEach((name, file) -> {
            if (name.startsWith(folder + "/") && !name.equals(folder + "/"))
                inner.put(name.substring(folder.length() + 1), file);
        });
        return inner;
    }

    String sha256() {
        return sha256;
    }

    /** May fetch them from another node. */
    byte[] bytes() {
        return small != null ? small : Objects.requireNonNull(large).get();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Archive that && sha256.equals(that.sha256);
    }

    @Override
    public int hashCode() {
        return sha256.hashCode();
    }

    @Override
    public String toString() {
        return sha256;
    }
}
