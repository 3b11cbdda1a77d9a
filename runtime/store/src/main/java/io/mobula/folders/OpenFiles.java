package io.mobula.folders;

import static io.mobula.api.spi.system.OpenDescriptors.APPENDS;
import static io.mobula.api.spi.system.OpenDescriptors.LOCKS;
import static io.mobula.api.spi.system.OpenDescriptors.WRITES;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.system.OpenDescriptors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of a folder that processes of this user have open. It reads {@code /proc} at its first use, which takes
 * milliseconds. Without {@code /proc}, it asks {@code lsof} about the processes of this program. One thread at a time may
 * use it.
 */
final class OpenFiles {
    private static final Duration LOCK_LIMIT = Duration.ofSeconds(1);
    private static final Duration LOCK_POLL = Duration.ofMillis(20);

    private final Path root;
    private final boolean hasProc;

    private Optional<OpenDescriptors> open = Optional.empty();
    private Duration waited = Duration.ZERO;

    OpenFiles(Path root) {
        this(root, FolderWatch.isOnLinux());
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
            open = Optional.empty();
        }
        return false;
    }

    private boolean has(String path, int mask) {
        return (flagsOf(path).orElse(0) & mask) != 0;
    }

    private Optional<Integer> flagsOf(String path) {
        Path file = root.resolve(path);
        if (!Files.isRegularFile(file)) return Optional.empty();
        if (open.isEmpty())
            open = Optional.of(hasProc ? OpenDescriptors.inProc(known -> known.startsWith(root)) : askLsof());
        return open.get().flagsOf(file);
    }

    /** The parent of this process may be the Python program. Each line of the answer begins with the letter of its field. */
    private OpenDescriptors askLsof() {
        var listed = new OpenDescriptors();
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
                else if (line.startsWith("n" + root + "/")) listed.add(Path.of(line.substring(1)), found);
            }
        } catch (IOException noTool) {
            // Then nothing is known to be open.
        }
        return listed;
    }
}
