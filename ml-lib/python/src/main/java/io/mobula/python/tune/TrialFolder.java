package io.mobula.python.tune;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.mobula.api.spi.IgnoreRules;
import io.mobula.api.spi.PrintableText;
import io.mobula.python.project.WorkerSource;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The private copy of the project for one task of a trial. In a shared folder, trials would load each other's models. */
final class TrialFolder {
    private record Stamp(boolean isLink, @Nullable Object key, long sizeBytes, FileTime modified) {}

    final Path path;
    private final Map<Path, Stamp> atStart;

    TrialFolder(Path path, WorkerSource source) throws IOException, InterruptedException {
        source.copyTo(path);
        this.path = path.toRealPath();
        atStart = survey();
    }

    /** The files that are new or changed, by their relative paths. The sweep keeps the checkpoints in another way. */
    SortedMap<String, Path> written(Set<Path> checkpoints) throws IOException {
        var files = new TreeMap<String, Path>();
        survey().forEach((file, stamp) -> {
            if (!stamp.isLink
                    && !stamp.equals(atStart.get(file))
                    && checkpoints.stream().noneMatch(file::startsWith))
                files.put(path.relativize(file).toString(), file);
        });
        return files;
    }

    /** Python replaces a link before it writes. A library in another language writes through it, to the file of all trials. */
    void checkLinks() throws IOException {
        for (Map.Entry<Path, Stamp> before : atStart.entrySet()) {
            Path link = before.getKey();
            if (!before.getValue().isLink || !Files.isRegularFile(link)) continue;
            Stamp now = stampOf(link);
            if (now.isLink && Objects.equals(now.key, before.getValue().key) && !now.equals(before.getValue()))
                throw new IOException(PrintableText.of(path.relativize(link)
                        + " has changed during this trial, and all trials share that file. If trials write it or do not need it, name it in "
                        + IgnoreRules.OWN_FILE));
        }
    }

    private Map<Path, Stamp> survey() throws IOException {
        var stamps = new HashMap<Path, Stamp>();
        if (Files.isDirectory(path)) survey(path, IgnoreRules.above(path), stamps);
        return stamps;
    }

    private static void survey(Path folder, IgnoreRules outer, Map<Path, Stamp> stamps) throws IOException {
        IgnoreRules rules = outer.within(folder).withoutGit();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
            for (Path entry : entries) {
                if (Files.isDirectory(entry, NOFOLLOW_LINKS)) {
                    if (!rules.ignoresFolder(entry) && !IgnoreRules.neverTravels(entry)) survey(entry, rules, stamps);
                } else if (Files.isRegularFile(entry) && !rules.ignoresFile(entry)) stamps.put(entry, stampOf(entry));
            }
        }
    }

    private static Stamp stampOf(Path file) throws IOException {
        BasicFileAttributes facts = Files.readAttributes(file, BasicFileAttributes.class);
        return new Stamp(Files.isSymbolicLink(file), facts.fileKey(), facts.size(), facts.lastModifiedTime());
    }
}
