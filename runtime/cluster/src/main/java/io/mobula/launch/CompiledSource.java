package io.mobula.launch;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.code.Sha256;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The classes of a source file and of the neighbouring files that it uses.
 *
 * @param root the folder of the unnamed package
 * @param firstClass the name of the first class in the source file
 * @param classes the class files by their paths, such as {@code shop/Main.class}
 * @param folders the {@link #hashSources hash} of each folder in which the compiler has looked for sources
 */
record CompiledSource(
        Path root, String firstClass, SortedMap<String, byte[]> classes, SortedMap<String, byte[]> folders) {

    /**
     * Takes the classes from the cache, or compiles them. Empty if only the JDK's launcher can handle the file.
     *
     * @param stamp the {@link PathFiles#stamp stamp} of the class path
     */
    static Optional<CompiledSource> of(Path file, String classPath, Optional<String> stamp, LaunchCache cache)
            throws IOException, LaunchFailure {
        String subject = "classes of " + file.toAbsolutePath();
        String text = Sha256.of(Files.readAllBytes(file));
        Optional<String> inputs = stamp.map(
                files -> String.join("\n", System.getProperty("java.runtime.version"), text, classPath, files));
        Optional<byte[]> stored = inputs.flatMap(known -> cache.read(subject, known));
        if (stored.isPresent()) {
            CompiledSource kept = decode(stored.get());
            if (kept.isCurrent()) return Optional.of(kept);
        }
        Optional<CompiledSource> fresh = SourceCompiler.compile(file, classPath);
        if (fresh.isPresent() && inputs.isPresent() && text.equals(Sha256.of(Files.readAllBytes(file))))
            cache.write(subject, inputs.get(), fresh.get().encode());
        return fresh;
    }

    /** Hashes the names and texts of all sources in the folder, because even a new file can change what a name means. */
    static byte[] hashSources(File folder) {
        MessageDigest digest = Sha256.algorithm();
        String[] names = Optional.ofNullable(folder.list()).orElse(new String[0]);
        Arrays.sort(names);
        for (String name : names) {
            var file = new File(folder, name);
            if (!name.endsWith(".java") || !file.isFile()) continue;
            digest.update((name + '\0').getBytes(UTF_8));
            try {
                digest.update(Files.readAllBytes(file.toPath()));
            } catch (IOException unreadable) {
                // The compiler cannot read it either.
            }
        }
        return digest.digest();
    }

    private boolean isCurrent() {
        for (Map.Entry<String, byte[]> folder : folders.entrySet())
            if (!Arrays.equals(folder.getValue(), hashSources(new File(root.toFile(), folder.getKey())))) return false;
        return true;
    }

    private byte[] encode() throws IOException {
        var bytes = new ByteArrayOutputStream();
        var out = new DataOutputStream(bytes);
        out.writeUTF(root.toString());
        out.writeUTF(firstClass);
        write(classes, out);
        write(folders, out);
        return bytes.toByteArray();
    }

    private static void write(Map<String, byte[]> map, DataOutputStream out) throws IOException {
        out.writeInt(map.size());
        for (Map.Entry<String, byte[]> entry : map.entrySet()) {
            out.writeUTF(entry.getKey());
            out.writeInt(entry.getValue().length);
            out.write(entry.getValue());
        }
    }

    private static CompiledSource decode(byte[] bytes) throws IOException {
        var in = new DataInputStream(new ByteArrayInputStream(bytes));
        return new CompiledSource(Path.of(in.readUTF()), in.readUTF(), read(in), read(in));
    }

    private static SortedMap<String, byte[]> read(DataInputStream in) throws IOException {
        var map = new TreeMap<String, byte[]>();
        for (int left = in.readInt(); left > 0; left--) map.put(in.readUTF(), in.readNBytes(in.readInt()));
        return map;
    }
}
