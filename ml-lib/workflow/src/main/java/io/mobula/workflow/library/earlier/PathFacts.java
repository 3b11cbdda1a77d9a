package io.mobula.workflow.library.earlier;

import io.mobula.api.spi.RunStorage;
import io.mobula.run.log.StoredFingerprint;
import io.mobula.run.log.StoredFingerprint.Fact;
import io.mobula.run.log.ValueText;
import io.mobula.run.reads.PathTexts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of a sweep or a training run as release {@code bab90e384} has stored them. Each is a fact whose name has the
 * hash of its path. The text is the hash of a file. For a folder it is a hash, a time and the types, with spaces between.
 *
 * @param texts by the hashes of the paths
 */
public record PathFacts(Map<String, String> texts) {

    private static final String PATH = "the path ";
    private static final String NO_INPUT = "no input";
    private static final int MAX_ENTRIES = 20_000;
    private static final int MAX_HASHED_FILES = 200;

    private record Entry(Path file, String name, long sizeBytes, long changedMillis) {}

    public static PathFacts of(StoredFingerprint saved) {
        return new PathFacts(saved.facts().stream()
                .filter(PathFacts::isOne)
                .collect(Collectors.toMap(fact -> fact.name().substring(PATH.length()), Fact::text)));
    }

    public static boolean isOne(Fact fact) {
        return fact.name().startsWith(PATH);
    }

    /** The hashes of the paths that were missing or empty. */
    public List<String> withoutContents() {
        return texts.keySet().stream()
                .filter(hash -> NO_INPUT.equals(texts.get(hash)))
                .toList();
    }

    /**
     * One phrase for each of these paths that has a fact, and other contents now.
     *
     * @param endMillis the last time at which the work may have written a file
     */
    public List<String> changes(Collection<Path> paths, RunStorage storage, long endMillis) {
        var phrases = new ArrayList<String>();
        for (Path path : paths) {
            String text = texts.getOrDefault(ValueText.hash(path.toString()), NO_INPUT);
            if (!text.equals(NO_INPUT) && differs(path, List.of(text.split(" ", -1)), storage, endMillis))
                phrases.add((Files.isDirectory(path) ? "the folder " : "the file ") + path + " has changed");
        }
        return phrases;
    }

    private static boolean differs(Path path, List<String> words, RunStorage storage, long endMillis) {
        try {
            if (!Files.isDirectory(path))
                return Files.size(path) > 0
                        && !ValueText.hash(storage.hashFile(path)).equals(words.getFirst());
            List<Entry> all = list(path);
            if (all.isEmpty() || words.size() < 3) return !all.isEmpty();
            long newestMillis = Long.parseLong(words.get(1));
            List<Entry> counted = all.stream()
                    .filter(file -> words.subList(2, words.size()).contains(PathTexts.type(file.name)))
                    .toList();
            boolean getsResults = counted.stream()
                    .anyMatch(file -> file.changedMillis > newestMillis && file.changedMillis <= endMillis);
            return !getsResults && !hash(counted, storage).equals(words.getFirst());
        } catch (IOException | UncheckedIOException unreadable) {
            return false;
        }
    }

    private static List<Entry> list(Path folder) throws IOException {
        try (Stream<Path> walk = Files.walk(folder.toRealPath())) {
            List<Path> paths = walk.limit(MAX_ENTRIES + 1L).sorted().toList();
            var files = new ArrayList<Entry>();
            for (Path path : paths.size() > MAX_ENTRIES ? List.<Path>of() : paths) {
                String name = paths.getFirst().relativize(path).toString();
                if (Files.isRegularFile(path) && !("/" + name).contains("/."))
                    files.add(new Entry(
                            path,
                            name,
                            Files.size(path),
                            Files.getLastModifiedTime(path).toMillis()));
            }
            return files;
        }
    }

    private static String hash(List<Entry> files, RunStorage storage) throws IOException {
        var lines = new ArrayList<String>();
        for (Entry one : files)
            lines.add(one.name + "\0" + one.sizeBytes + "\0"
                    + (files.size() <= MAX_HASHED_FILES ? storage.hashFile(one.file) : ""));
        return ValueText.hash(String.join("\0", lines));
    }
}
