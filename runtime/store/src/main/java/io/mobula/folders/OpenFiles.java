package io.mobula.folders;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of a folder that processes of this user have open. It reads {@code /proc} at its first use, which takes
 * milliseconds. Without {@code /proc}, it asks {@code lsof} about the processes of this program. One thread at a time may
 * use it.
 */
final class OpenFiles {
    private static final int WRITES = 03;
    private static final int APPENDS = 02000;
    private static final int LOCKS = 1 << 30;
    private static final Pattern FLAGS = Pattern.compile("flags:\\s*(\\d+)");
    private static final Duration LOCK_LIMIT = Duration.ofSeconds(1);
    private static final Duration LOCK_POLL = Duration.ofMillis(20);

    private final Path root;
    private final boolean hasProc;

    /** By the keys of the files. The kernel calls a file deleted once another has had its name, even for a moment. */
    private final Map<Object, Integer> flags = new HashMap<>();

    private boolean isRead;
    private Duration waited = Duration.ZERO;

    OpenFiles(Path root) {
        this(root, System.getProperty("os.name").equals("Linux"));
    }

    OpenFiles(Path root, boolean hasProc) {
        this.root = root;
        this.hasProc = hasProc;
    }

    boolean isOpen(String path) {
        return flagsOf(path).isPresent();
    }

    boolean isWritten(String path) {
        return has(path, WRITES);
    }

    boolean isAppended(String path) {
        return has(path, APPENDS);
    }

    /** Most locks are short, so this method waits for one. All its waits together take about a second at most. */
    boolean staysLocked(String path) {
        while (has(path, LOCKS)) {
            if (waited.compareTo(LOCK_LIMIT) >= 0) return true;
            LockSupport.parkNanos(LOCK_POLL.toNanos());
            waited = waited.plus(LOCK_POLL);
            flags.clear();
            isRead = false;
        }
        return false;
    }

    private boolean has(String path, int mask) {
        return (flagsOf(path).orElse(0) & mask) != 0;
    }

    private Optional<Integer> flagsOf(String path) {
        Optional<Object> key = keyOf(root.resolve(path));
        if (key.isPresent() && !isRead) {
            if (hasProc) readProc();
            else askLsof();
            isRead = true;
        }
        return key.map(flags::get);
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

    private void add(Path file, int found) {
        keyOf(file).ifPresent(key -> flags.merge(key, found, (one, other) -> one | other));
    }

    private void readProc() {
        for (Path process : numbered(Path.of("/proc")))
            for (Path descriptor : numbered(process.resolve("fd"))) {
                try {
                    if (!Files.readSymbolicLink(descriptor).startsWith(root)) continue;
                    String facts = Files.readString(process.resolve("fdinfo").resolve(descriptor.getFileName()));
                    Matcher found = FLAGS.matcher(facts);
                    if (found.find())
                        add(descriptor, Integer.parseInt(found.group(1), 8) | (facts.contains("lock:") ? LOCKS : 0));
                } catch (IOException closedMeanwhile) {
                    // Then it is not open.
                }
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

    /** The parent of this process may be the Python program. Each line of the answer begins with the letter of its field. */
    private void askLsof() {
        ProcessHandle top = ProcessHandle.current()
                .parent()
                .filter(parent -> parent.pid() > 1)
                .orElse(ProcessHandle.current());
        String family = Stream.concat(Stream.of(top), top.descendants())
                .map(process -> String.valueOf(process.pid()))
                .collect(Collectors.joining(","));
        String tool = Files.exists(Path.of("/usr/sbin/lsof")) ? "/usr/sbin/lsof" : "lsof";
        var command = new ProcessBuilder(tool, "-nPw", "-Ffaln", "-p", family);
        try (var out = command.redirectErrorStream(true).start().getInputStream()) {
            int found = 0;
            for (String line : new String(out.readAllBytes(), UTF_8).lines().toList()) {
                if (line.startsWith("f")) found = 0;
                else if (line.equals("aw") || line.equals("au")) found |= WRITES;
                else if (line.matches("l[rRwWuU]")) found |= LOCKS;
                else if (line.startsWith("n" + root + "/")) add(Path.of(line.substring(1)), found);
            }
        } catch (IOException noTool) {
            // Then nothing is known to be open.
        }
    }
}
