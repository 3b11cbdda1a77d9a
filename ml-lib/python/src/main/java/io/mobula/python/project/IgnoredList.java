package io.mobula.python.project;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.IgnoreRules;
import io.mobula.api.spi.PrintableText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the ignored paths that were left out, so that {@code mobula._worker.ignored} can stop code that looks for
 * them. The list does not count as code, because each new log changes it.
 *
 * <p>A path is relative to the project, and that of a folder ends with a slash. The suffixes of the names in the folder may
 * follow, as in {@code data//csv/json}. A search for another suffix then misses nothing.
 */
final class IgnoredList {
    static final String FILE = ".mobula-left-out";

    /** The shorter list in the archives of release {@code bab90e384}. It counts in their hash. */
    static final String EARLIER_FILE = ".mobula-ignored";

    private static final int MAX_NAMED = 20;

    private IgnoredList() {}

    static Archive.File toFile(Collection<String> entries) {
        return new Archive.File(String.join("\0", new TreeSet<>(entries)).getBytes(UTF_8), false);
    }

    static List<String> entries(ProjectListing listing) {
        return paths(listing)
                .map(path -> path.endsWith("/")
                        ? path + suffixesIn(listing.places.top().resolve(path))
                        : path)
                .toList();
    }

    private static Stream<String> paths(ProjectListing listing) {
        return listing.found.stream()
                .filter(ProjectListing.Found::isPrivate)
                .map(one -> one.path() + (one.isFolder() ? "/" : ""));
    }

    /** A line for the user. Empty if nothing stays behind. */
    static Optional<String> note(ProjectListing listing) {
        List<String> paths = paths(listing)
                .sorted(Comparator.comparingInt(path -> Path.of(path).getNameCount()))
                .toList();
        if (paths.isEmpty()) return Optional.empty();
        int more = paths.size() - MAX_NAMED;
        String names = paths.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : "");
        String why = listing.holdsOtherThings
                ? ". Only code is sent from " + listing.places.top() + ", so give the project a folder of its own"
                : ", which Git ignores or which may be private. In " + IgnoreRules.OWN_FILE
                        + ", a line !NAME sends a file or folder, and a line NAME leaves it out without this note";
        return Optional.of(PrintableText.of("Python code does not get " + names + why));
    }

    /** At any depth. Empty for a folder that is very large, is unreadable or has a link to a folder. */
    private static String suffixesIn(Path folder) {
        try (Stream<Path> walk = Files.walk(folder.toRealPath())) {
            List<Path> paths =
                    walk.skip(1).limit(ProjectListing.MAX_NAMED_FILES + 1L).toList();
            if (paths.size() > ProjectListing.MAX_NAMED_FILES) return "";
            if (paths.stream().filter(Files::isSymbolicLink).anyMatch(Files::isDirectory)) return "";
            return paths.stream()
                    .map(path -> String.valueOf(path.getFileName()))
                    .filter(name -> name.contains("."))
                    .map(name -> name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT))
                    .distinct()
                    .sorted()
                    .collect(Collectors.joining("/", "/", ""));
        } catch (IOException | UncheckedIOException unreadable) {
            return "";
        }
    }
}
