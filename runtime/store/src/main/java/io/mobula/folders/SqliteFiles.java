package io.mobula.folders;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.mobula.folders.proto.Change;
import io.mobula.folders.proto.FileEntry;
import io.mobula.folders.proto.FileKind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A SQLite database has three parts, which make sense only together: its main file and its two kinds of log. A commit names
 * all three, also the unchanged and the absent ones, and the program takes all or none (FILE-11).
 */
final class SqliteFiles {
    private static final String WAL = "-wal";
    private static final String JOURNAL = "-journal";
    private static final String SHARED_MEMORY = "-shm";
    private static final byte[] HEADER = "SQLite format 3\0".getBytes(US_ASCII);

    private SqliteFiles() {}

    /** The main file, if the path is a part of a database. Any other path stands for itself. */
    static String mainOf(String path) {
        return path.endsWith(WAL) || path.endsWith(JOURNAL) ? path.substring(0, path.lastIndexOf('-')) : path;
    }

    static List<String> partsOf(String path) {
        String main = mainOf(path);
        return List.of(main, main + WAL, main + JOURNAL);
    }

    static boolean isDatabase(Path file) {
        if (!Files.isRegularFile(file)) return false;
        try (InputStream in = Files.newInputStream(file)) {
            return Arrays.equals(HEADER, in.readNBytes(HEADER.length));
        } catch (IOException gone) {
            return false;
        }
    }

    /** The write-ahead log. */
    static Path logOf(Path main) {
        return Path.of(main + WAL);
    }

    static boolean hasLog(Path main) {
        return Files.exists(logOf(main));
    }

    /** Whether the file only serves the connections of its own machine, so that it must not travel. Readers make them too. */
    static boolean isTemporary(Path file) {
        String name = file.toString();
        boolean isEmptyLog = name.endsWith(WAL) && file.toFile().length() == 0;
        return (isEmptyLog || name.endsWith(SHARED_MEMORY))
                && Files.isRegularFile(file)
                && Files.isRegularFile(Path.of(name.substring(0, name.lastIndexOf('-'))));
    }

    /** Whether a connection has a log open. That is so within a transaction, and in WAL mode until it is closed. */
    static boolean isInUse(String path, OpenFiles open) {
        List<String> parts = partsOf(path);
        return parts.stream().skip(1).anyMatch(open::isWritten) && open.isOpen(parts.getFirst());
    }

    /** Whether the change only says which state of a part its sender has seen. */
    static boolean isUnchanged(Change change) {
        return change.getBefore().equals(change.getAfter());
    }

    /**
     * Joins the parts of each database, at the place of the first. Any other item is a group of its own. Within a group,
     * a log is written before the main file, and deleted after it.
     */
    static <T> List<List<T>> groups(List<T> items, Function<T, FileEntry> entryOf) {
        Map<String, FileKind> kinds = items.stream()
                .map(entryOf)
                .collect(Collectors.toMap(FileEntry::getPath, FileEntry::getKind, (_, last) -> last));
        var groups = new LinkedHashMap<String, List<T>>();
        for (T item : items) {
            String path = entryOf.apply(item).getPath();
            boolean isPart =
                    kinds.get(mainOf(path)) == FileKind.FILE && kinds.keySet().containsAll(partsOf(path));
            groups.computeIfAbsent(isPart ? mainOf(path) : path, _ -> new ArrayList<>())
                    .add(item);
        }
        Comparator<FileEntry> order = Comparator.comparing(Entries::travels).thenComparing(FileEntry::getPath);
        groups.values().forEach(group -> group.sort(Comparator.comparing(entryOf, order.reversed())));
        return List.copyOf(groups.values());
    }
}
