package io.mobula.workflow.library;

import io.mobula.api.spi.RunStorage;
import io.mobula.run.RunLease;
import io.mobula.run.log.ValueText;
import io.mobula.run.reads.PathTexts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of a folder that a trainable or a training loop has captured. The folder may hold data or get results, so a
 * difference counts only if it has come about while the work was not running (ADR 106).
 */
final class CapturedFolder {
    private static final int MAX_ENTRIES = 20_000;
    private static final int MAX_TYPES = 50;

    record Entry(String name, long sizeBytes, long changedMillis) {
        String type() {
            return PathTexts.type(name);
        }
    }

    /**
     * The state of a folder at a start of the work. It is stored as the text of a fact, because the hashes of saved
     * fingerprints contain that text (ADR 101).
     *
     * @param hash of the files that have one of the types
     * @param newestMillis when the newest file was changed
     */
    record Summary(String hash, long newestMillis, List<String> types) {
        /** Empty for the text of a file. */
        static Optional<Summary> parse(String text) {
            List<String> words = List.of(text.split(" ", -1));
            if (words.size() < 3) return Optional.empty();
            return Optional.of(
                    new Summary(words.getFirst(), Long.parseLong(words.get(1)), words.subList(2, words.size())));
        }

        String text() {
            return hash + " " + newestMillis + " " + String.join(" ", types);
        }
    }

    private final RunStorage storage;
    private final Path folder;
    private final List<Entry> files;
    /** The hashes of the files that have been read, so that a start reads each file once. */
    private final Map<Entry, String> hashes = new ConcurrentHashMap<>();

    private CapturedFolder(RunStorage storage, Path folder, List<Entry> files) {
        this.storage = storage;
        this.folder = folder;
        this.files = files;
    }

    /** Empty unless the path is a readable folder with files, and within the limit. Hidden files do not count. */
    static Optional<CapturedFolder> at(RunStorage storage, Path folder) {
        if (!Files.isDirectory(folder) || folder.getFileName() == null) return Optional.empty();
        try (Stream<Path> walk = Files.walk(folder.toRealPath())) {
            List<Path> paths = walk.limit(MAX_ENTRIES + 1L).sorted().toList();
            if (paths.size() > MAX_ENTRIES) return Optional.empty();
            var files = new ArrayList<Entry>();
            for (Path path : paths) {
                String name = paths.getFirst().relativize(path).toString();
                if (Files.isRegularFile(path) && !("/" + name).contains("/."))
                    files.add(new Entry(
                            name,
                            Files.size(path),
                            Files.getLastModifiedTime(path).toMillis()));
            }
            return files.isEmpty() ? Optional.empty() : Optional.of(new CapturedFolder(storage, folder, files));
        } catch (IOException | UncheckedIOException unreadable) {
            return Optional.empty();
        }
    }

    String text() {
        Set<String> types = files.stream().map(Entry::type).collect(Collectors.toCollection(TreeSet::new));
        List<String> stored = types.stream().limit(MAX_TYPES).toList();
        long newestMillis = files.stream().mapToLong(Entry::changedMillis).max().orElseThrow();
        return new Summary(hash(stored), newestMillis, stored).text();
    }

    /**
     * Whether the data differs from the stored text. Files of new types do not count, such as a report beside the data.
     *
     * @param endMillis when the work last ended; empty if it was killed or is running, so that it may have written any new file
     */
    boolean differsFrom(String text, OptionalLong endMillis) {
        return Summary.parse(text).map(before -> differsFrom(before, endMillis)).orElse(true);
    }

    private boolean differsFrom(Summary before, OptionalLong endMillis) {
        long lastWriteMillis = endMillis.orElse(Long.MAX_VALUE) - RunLease.FILE_TICK_MILLIS;
        boolean getsResults = ofTypes(before.types).stream()
                .anyMatch(file -> file.changedMillis > before.newestMillis && file.changedMillis <= lastWriteMillis);
        return !getsResults && !hash(before.types).equals(before.hash);
    }

    private List<Entry> ofTypes(List<String> types) {
        return files.stream().filter(file -> types.contains(file.type())).toList();
    }

    private String hash(List<String> types) {
        List<Entry> counted = ofTypes(types);
        boolean isRead = counted.size() <= WorkReader.MAX_NAMED_FILES;
        return ValueText.hash(counted.stream()
                .map(file -> file.name + "\0" + file.sizeBytes + "\0"
                        + (isRead ? hashes.computeIfAbsent(file, this::contents) : ""))
                .collect(Collectors.joining("\0")));
    }

    private String contents(Entry file) {
        try {
            return storage.hashFile(folder.resolve(file.name));
        } catch (IOException unreadable) {
            return "";
        }
    }
}
