package io.mobula.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.Migration;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The files of a sweep or a training run as release {@code bab90e384} has stored them. Each is a fact whose name has the
 * hash of its path. The text is the hash of a file. For a folder it is a hash, a time and the types, with spaces between.
 *
 * @param texts by the hashes of the paths
 */
record PathFacts(Map<String, String> texts) implements Migration.SavedPaths {

    private static final String NO_INPUT = "no input";
    private static final int MAX_ENTRIES = 20_000;
    private static final int MAX_HASHED_FILES = 200;

    private record Entry(Path file, String name, long sizeBytes, long changedMillis) {}

    @Override
    public List<String> outputs(Collection<Path> paths, long endMillis) {
        return Stream.concat(
                        texts.keySet().stream().filter(hash -> NO_INPUT.equals(texts.get(hash))),
                        paths.stream()
                                .filter(path -> getsResults(path, endMillis))
                                .map(PathFacts::hash))
                .toList();
    }

    @Override
    public List<String> changes(Collection<Path> paths, FileHash contents) {
        return paths.stream()
                .filter(path -> !words(path).isEmpty() && differs(path, words(path), contents))
                .map(path -> (Files.isDirectory(path) ? "the folder " : "the file ") + path + " has changed")
                .toList();
    }

    private static String hash(Path path) {
        return hash(path.toString());
    }

    private static String hash(String text) {
        try {
            return "#"
                    + HexFormat.of()
                            .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)), 0, 16);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static String type(String name) {
        String suffix = name.substring(name.lastIndexOf('.') + 1);
        return name.contains(".") && suffix.matches("[A-Za-z][A-Za-z0-9]{0,9}") ? "." + suffix : ".";
    }

    private List<String> words(Path path) {
        String text = texts.getOrDefault(hash(path), NO_INPUT);
        return text.equals(NO_INPUT) ? List.of() : List.of(text.split(" ", -1));
    }

    private boolean getsResults(Path folder, long endMillis) {
        List<String> words = words(folder);
        if (words.size() < 3) return false;
        long newestMillis = Long.parseLong(words.get(1));
        try {
            return counted(list(folder), words).stream()
                    .anyMatch(file -> file.changedMillis > newestMillis && file.changedMillis <= endMillis);
        } catch (IOException | UncheckedIOException unreadable) {
            return false;
        }
    }

    private static boolean differs(Path path, List<String> words, FileHash contents) {
        try {
            if (!Files.isDirectory(path))
                return Files.size(path) > 0 && !hash(contents.of(path)).equals(words.getFirst());
            List<Entry> all = list(path);
            return !all.isEmpty()
                    && (words.size() < 3 || !hash(counted(all, words), contents).equals(words.getFirst()));
        } catch (IOException | UncheckedIOException unreadable) {
            return false;
        }
    }

    private static List<Entry> counted(List<Entry> all, List<String> words) {
        List<String> types = words.subList(2, words.size());
        return all.stream().filter(file -> types.contains(type(file.name))).toList();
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

    private static String hash(List<Entry> files, FileHash contents) throws IOException {
        var lines = new ArrayList<String>();
        for (Entry one : files)
            lines.add(one.name + "\0" + one.sizeBytes + "\0"
                    + (files.size() <= MAX_HASHED_FILES ? contents.of(one.file) : ""));
        return hash(String.join("\0", lines));
    }
}
