package io.mobula.workflow.catalog;

import io.mobula.files.FileEntry;
import io.mobula.files.Location;
import io.mobula.workflow.spi.StorageModule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The files at an output before its step runs. Their hash cannot tell whether the step has written them, because it may
 * write the same contents again.
 *
 * @param times when each file was last written
 */
record OldFiles(String path, Map<String, Instant> times) {
    private static final Duration FINE_TICK = Duration.ofMillis(20);
    private static final Duration COARSE_TICK = Duration.ofSeconds(2);

    /** Returns when the clock of the files has advanced, so that a write gives each of them another time. */
    static OldFiles at(String path) throws IOException, InterruptedException {
        Map<String, Instant> times = times(path);
        Instant newest = times.values().stream().max(Instant::compareTo).orElse(Instant.EPOCH);
        Duration tick = newest.equals(Instant.ofEpochSecond(newest.getEpochSecond())) ? COARSE_TICK : FINE_TICK;
        Duration rest = Duration.between(Instant.now(), newest.plus(tick));
        if (rest.isPositive()) Thread.sleep(rest.compareTo(tick) < 0 ? rest : tick);
        return new OldFiles(path, times);
    }

    /** Leaves out the files that were written after this time. */
    OldFiles until(Instant time) {
        var older = new TreeMap<>(times);
        older.values().removeIf(time::isBefore);
        return new OldFiles(path, older);
    }

    /** The files that are still as they were. Those such as {@code .keep} count only if the step has written nothing. */
    List<String> left() throws IOException {
        if (times.isEmpty()) return List.of();
        Map<String, Instant> now = times(path);
        List<String> same = now.entrySet().stream()
                .filter(file -> file.getValue().equals(times.get(file.getKey())))
                .map(Map.Entry::getKey)
                .toList();
        if (same.size() == now.size()) return same;
        return same.stream()
                .filter(file -> !file.substring(path.length()).matches("(?s).*[/\\\\][._].*"))
                .toList();
    }

    private static Map<String, Instant> times(String path) throws IOException {
        var times = new TreeMap<String, Instant>();
        Location output = Location.of(path);
        for (FileEntry file : StorageModule.filesAt(output).list(output))
            times.put(
                    file.location().toString(),
                    output.isUrl() ? file.written() : time(file.location().path()));
        return times;
    }

    /** A copy may keep the time of modification, but not that of the last change. A new link counts as a write. */
    private static Instant time(Path file) throws IOException {
        String kind =
                file.getFileSystem().supportedFileAttributeViews().contains("unix") ? "unix:ctime" : "lastModifiedTime";
        Instant target = ((FileTime) Files.getAttribute(file, kind)).toInstant();
        Instant link = ((FileTime) Files.getAttribute(file, kind, LinkOption.NOFOLLOW_LINKS)).toInstant();
        return link.isAfter(target) ? link : target;
    }
}
