package io.mobula.code;

import io.mobula.api.spi.FileStamp;
import io.mobula.api.spi.system.UserCache;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Remembers one fact about files, such as their hash, between runs of this user's programs. Most of a class path is the
 * same at each start, and reading it takes longer than connecting.
 *
 * <p>The facts are lines of a text file: the fact, the file's {@link FileStamp} and its path. Several programs may append
 * to it at once, and invalid lines are ignored. Without this file, all files are read at every start.
 */
final class FileFacts {
    /** Enough for the class paths of a user, and quick to read at each start. */
    private static final long USUAL_BYTES = 1 << 20;

    /** A node may see ever new states of files. */
    private static final int MAX_FACTS = 500_000;

    private static final char SEPARATOR = ' ';

    /** Reads the fact from a file. The fact is one word. */
    @FunctionalInterface
    interface Reader {
        String read(Path file) throws IOException;
    }

    private final Optional<Path> kept;
    private final Predicate<String> isValid;
    /** The size at which the file is deleted and started again. */
    private final long maxBytes;

    /** The facts by the rest of their line. They are checked only when they are used, because most belong to other programs. */
    private final Map<String, String> facts = new ConcurrentHashMap<>();

    private FileFacts(Optional<Path> kept, Predicate<String> isValid, long maxBytes) {
        this.maxBytes = maxBytes;
        this.kept = kept;
        this.isValid = isValid;
        kept.ifPresent(this::load);
    }

    static FileFacts in(Path file, Predicate<String> isValid) {
        return new FileFacts(Optional.of(file), isValid, USUAL_BYTES);
    }

    /** The facts with this name in the {@link UserCache}. */
    static FileFacts ofThisUser(String name, Predicate<String> isValid) {
        return ofThisUser(name, isValid, USUAL_BYTES);
    }

    static FileFacts ofThisUser(String name, Predicate<String> isValid, long maxBytes) {
        return new FileFacts(UserCache.folder().map(folder -> folder.resolve(name)), isValid, maxBytes);
    }

    /** The fact about the file. It is read only if the file has changed since the last time. */
    String of(Path file, Reader reader) throws IOException {
        Path path = file.toAbsolutePath().normalize();
        Optional<String> before = FileStamp.of(path);
        if (before.isEmpty()) return reader.read(path);
        String key = before.get() + SEPARATOR + path;
        String known = facts.get(key);
        if (known != null && isValid.test(known)) return known;
        String fact = reader.read(path);
        // If the file changed while it was read, the fact may match no state of it.
        if (before.equals(FileStamp.of(path))) remember(key, fact);
        return fact;
    }

    private void remember(String key, String fact) {
        if (facts.size() >= MAX_FACTS) facts.clear();
        facts.put(key, fact);
        if (kept.isEmpty() || key.contains("\n")) return;
        try {
            Files.createDirectories(kept.get().toAbsolutePath().getParent());
            Files.writeString(
                    kept.get(), fact + SEPARATOR + key + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException notKept) {
            // The next start reads the file again.
        }
    }

    private void load(Path from) {
        try {
            // Read bytes: reading as text would fail for the whole file at one invalid character.
            byte[] lines = Files.readAllBytes(from);
            if (lines.length <= maxBytes) parse(new String(lines, StandardCharsets.UTF_8));
            else Files.delete(from);
        } catch (IOException noneOrUnreadable) {
            // All files are read again.
        }
    }

    private void parse(String text) {
        for (int start = 0, end; (end = text.indexOf('\n', start)) >= 0; start = end + 1) {
            int gap = text.indexOf(SEPARATOR, start, end);
            if (gap >= 0) facts.put(text.substring(gap + 1, end), text.substring(start, gap));
        }
    }
}
