package io.mobula.launch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Finds a file of a program that Mobula's libraries would hide if they came first on the class path. A copy of a
 * library's file is no overlap, so a fat jar with the same versions has none.
 */
public final class Overlap implements AutoCloseable {
    /** Files that describe a jar or serve tools. Mobula's own libraries differ in them, so their order cannot matter. */
    private static final Pattern IN_ANY_ORDER = Pattern.compile(String.join(
            "|",
            "(.*/)?module-info\\.class",
            "about\\.html",
            "(META-INF/)?[^/]*(LICENSE|NOTICE|THIRD-PARTY)[^/]*",
            "META-INF/(MANIFEST\\.MF|INDEX\\.LIST|DEPENDENCIES|io\\.netty\\.versions\\.properties)",
            "META-INF/(maven|native-image|versions/\\d+/OSGI-INF)/.*",
            "META-INF/services/reactor\\.blockhound\\..*",
            "google/protobuf/.*\\.proto"));

    private interface Content {
        InputStream open() throws IOException;
    }

    private final List<ZipFile> libraries = new ArrayList<>();

    private Overlap() {}

    /** Whether the order of the two parts makes a difference. Also true if a file cannot be read. */
    public static boolean exists(LaunchPath path) {
        try (var overlap = new Overlap()) {
            for (Path jar : withOriginals(path.libraries())) overlap.libraries.add(new ZipFile(jar.toFile()));
            return overlap.isIn(new PathFiles(path.program()));
        } catch (IOException unreadable) {
            return true;
        }
    }

    /** The jars among these entries, and the originals of those that the build has rewritten for the AOT cache. */
    public static List<Path> withOriginals(List<Path> entries) {
        var jars = new ArrayList<Path>();
        for (Path entry : entries) {
            if (!entry.toString().endsWith(".jar")) continue;
            Path jar = entry.toAbsolutePath();
            Path original = jar.resolve("../../originals").resolve(jar.getFileName());
            for (Path file : List.of(jar, original.normalize())) if (Files.isRegularFile(file)) jars.add(file);
        }
        return jars;
    }

    private boolean isIn(PathFiles program) throws IOException {
        for (Map.Entry<Path, String> file : program.loose().entrySet()) {
            String name = file.getValue();
            if (libraries.stream().noneMatch(jar -> jar.getEntry(name) != null)) continue;
            var crc = new CRC32();
            crc.update(Files.readAllBytes(file.getKey()));
            if (isHidden(name, crc.getValue(), () -> Files.newInputStream(file.getKey()))) return true;
        }
        for (Path file : program.jars()) {
            try (var jar = new ZipFile(file.toFile())) {
                for (ZipEntry entry : Collections.list(jar.entries())) {
                    if (!entry.isDirectory()
                            && isHidden(entry.getName(), entry.getCrc(), () -> jar.getInputStream(entry))) return true;
                }
            }
        }
        return false;
    }

    private boolean isHidden(String name, long crc, Content content) throws IOException {
        boolean exists = false;
        for (int i = 0; i < libraries.size(); i++) {
            ZipEntry same = libraries.get(i).getEntry(name);
            if (same == null) continue;
            if (same.getCrc() == crc) {
                Collections.swap(libraries, 0, i); // the next file of a fat jar is probably from the same library
                return false;
            }
            exists = true;
        }
        if (!exists || IN_ANY_ORDER.matcher(name).matches()) return false;
        boolean isMerged = name.startsWith("META-INF/services/") || name.equals("reference.conf");
        return !isMerged || !linesOfLibraries(name).containsAll(lines(content));
    }

    private Set<String> linesOfLibraries(String name) throws IOException {
        var lines = new HashSet<String>();
        for (ZipFile jar : libraries) {
            ZipEntry entry = jar.getEntry(name);
            if (entry != null) lines.addAll(lines(() -> jar.getInputStream(entry)));
        }
        return lines;
    }

    private static List<String> lines(Content content) throws IOException {
        try (InputStream in = content.open()) {
            return new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty())
                    .toList();
        }
    }

    @Override
    public void close() throws IOException {
        for (ZipFile jar : libraries) jar.close();
    }
}
