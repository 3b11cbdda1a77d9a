package io.mobula.api.spi.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The regular files that processes of this machine have open at one moment, and how. Unless this process is root's, it sees
 * only the processes of its own user.
 *
 * <p>Thread safety: one thread at a time.
 */
public final class OpenDescriptors {
    public static final int WRITES = 03;
    public static final int APPENDS = 02000;
    public static final int LOCKS = 1 << 30;

    private static final Pattern FLAGS = Pattern.compile("flags:\\s*(\\d+)");

    /** By the keys of the files. The kernel calls a file deleted once another has had its name, even for a moment. */
    private final Map<Object, Integer> flags = new HashMap<>();

    /** Knows no open file. */
    public OpenDescriptors() {}

    /**
     * Reads Linux's {@code /proc}, which takes milliseconds. On other systems it finds nothing.
     *
     * @param isWanted gets the path under which a process knows its file. Other files are not touched, so their disks may hang
     */
    public static OpenDescriptors inProc(Predicate<Path> isWanted) {
        var open = new OpenDescriptors();
        for (Path process : numbered(Path.of("/proc")))
            for (Path descriptor : numbered(process.resolve("fd"))) {
                try {
                    if (!isWanted.test(Files.readSymbolicLink(descriptor))) continue;
                    String facts = Files.readString(process.resolve("fdinfo").resolve(descriptor.getFileName()));
                    Matcher found = FLAGS.matcher(facts);
                    if (found.find())
                        open.add(
                                descriptor,
                                Integer.parseInt(found.group(1), 8) | (facts.contains("lock:") ? LOCKS : 0));
                } catch (IOException closedMeanwhile) {
                    // Then it is not open.
                }
            }
        return open;
    }

    /** Empty for a process that has ended, or that belongs to another user. */
    private static List<Path> numbered(Path folder) {
        return Stream.ofNullable(folder.toFile().list())
                .flatMap(Stream::of)
                .filter(name -> Character.isDigit(name.charAt(0)))
                .map(folder::resolve)
                .toList();
    }

    /** Notes a descriptor of this file. */
    public void add(Path file, int itsFlags) {
        keyOf(file).ifPresent(key -> flags.merge(key, itsFlags, (one, other) -> one | other));
    }

    /** The flags of all descriptors of the file together. Empty if it is not open. */
    public Optional<Integer> flagsOf(Path file) {
        return keyOf(file).map(flags::get);
    }

    private static Optional<Object> keyOf(Path file) {
        try {
            return Optional.of(Files.readAttributes(file, BasicFileAttributes.class))
                    .filter(BasicFileAttributes::isRegularFile)
                    .map(BasicFileAttributes::fileKey);
        } catch (IOException gone) {
            return Optional.empty();
        }
    }
}
