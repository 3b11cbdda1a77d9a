package io.mobula.folders;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of a folder that processes of this user have open for writing. It reads {@code /proc} at its first use, which
 * takes milliseconds, and finds none on other systems than Linux. One thread at a time may use it.
 */
final class OpenFiles {
    private static final int WRITES = 03;
    private static final int APPENDS = 02000;
    private static final Pattern FLAGS = Pattern.compile("flags:\\s*(\\d+)");

    private final Path root;
    private final Map<Path, Integer> flags = new HashMap<>();
    private boolean isRead;

    OpenFiles(Path root) {
        this.root = root;
    }

    boolean isWritten(String path) {
        return (flagsOf(path) & WRITES) != 0;
    }

    boolean isAppended(String path) {
        return (flagsOf(path) & APPENDS) != 0;
    }

    private int flagsOf(String path) {
        if (!isRead)
            for (Path process : numbered(Path.of("/proc")))
                numbered(process.resolve("fd")).forEach(descriptor -> add(process, descriptor));
        isRead = true;
        return flags.getOrDefault(root.resolve(path), 0);
    }

    private void add(Path process, Path descriptor) {
        try {
            Path file = Files.readSymbolicLink(descriptor);
            if (!file.startsWith(root)) return;
            Matcher found =
                    FLAGS.matcher(Files.readString(process.resolve("fdinfo").resolve(descriptor.getFileName())));
            if (found.find()) flags.merge(file, Integer.parseInt(found.group(1), 8), (one, other) -> one | other);
        } catch (IOException closedMeanwhile) {
            // Then it is not open.
        }
    }

    /** Empty for a process that has ended, or that belongs to another user. */
    private static List<Path> numbered(Path folder) {
        return Stream.ofNullable(folder.toFile().list())
                .flatMap(Stream::of)
                .filter(name -> Character.isDigit(name.charAt(0)))
                .map(folder::resolve)
                .toList();
    }
}
