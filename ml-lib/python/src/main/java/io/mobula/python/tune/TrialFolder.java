package io.mobula.python.tune;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.mobula.api.spi.IgnoreRules;
import io.mobula.python.project.ProjectData;
import io.mobula.python.project.SharedData;
import io.mobula.python.project.WorkerSource;
import io.mobula.run.reads.WorkWatch;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The private copy of the project for one task of a trial. In a shared folder, trials would load each other's models. */
final class TrialFolder implements AutoCloseable {
    private record Stamp(@Nullable Object key, long sizeBytes, FileTime modified) {}

    final Path path;
    private final Map<Path, Stamp> atStart;
    private final Optional<SharedData> shared;

    TrialFolder(Path path, WorkerSource source) throws IOException, InterruptedException {
        ProjectData data = source.unpackTo(path);
        this.path = path.toRealPath();
        shared = SharedData.lend(data, path);
        try {
            atStart = survey();
            WorkWatch.find().ifPresent(watch -> watch.useCopy(data.source(), path));
        } catch (IOException | RuntimeException failure) {
            close();
            throw failure;
        }
    }

    /** The files that are new or changed, by their relative paths. The sweep keeps the checkpoints in another way. */
    SortedMap<String, Path> written(Set<Path> checkpoints) throws IOException {
        var files = new TreeMap<String, Path>();
        survey().forEach((file, stamp) -> {
            if (!stamp.equals(atStart.get(file)) && checkpoints.stream().noneMatch(file::startsWith))
                files.put(path.relativize(file).toString(), file);
        });
        return files;
    }

    /** A file that has changed although the trials share it. Python replaces a link before it writes, but C does not. */
    Optional<String> changedSharedFile() throws IOException {
        return shared.isEmpty()
                ? Optional.empty()
                : shared.get().changes().stream().findFirst();
    }

    @Override
    public void close() {
        shared.ifPresent(SharedData::release);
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
                } else if (Files.isRegularFile(entry, NOFOLLOW_LINKS) && !rules.ignoresFile(entry))
                    stamps.put(entry, stampOf(entry));
            }
        }
    }

    private static Stamp stampOf(Path file) throws IOException {
        BasicFileAttributes facts = Files.readAttributes(file, BasicFileAttributes.class);
        return new Stamp(facts.fileKey(), facts.size(), facts.lastModifiedTime());
    }
}
