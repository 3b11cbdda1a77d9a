package io.mobula.control.log;

import io.mobula.api.spi.AtomicFile;
import io.mobula.journal.JournalReplica;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.apache.ratis.util.FileUtils;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;

/** The snapshots of the journal: a folder for each, named after its last entry. Thread safety: any thread. */
final class JournalSnapshots implements StateMachineStorage {
    private static final Pattern NAME = Pattern.compile("term-(\\d+)-index-(\\d+)");

    /** Older snapshots stay briefly, because Ratis may be about to send one. They keep deleted segments on the disk. */
    private static final int MOST_KEPT = 3;

    private static final Duration OLDER_KEPT_FOR = Duration.ofSeconds(10);

    /** Ratis has finished or given up sending a snapshot when it has read no chunk for this long. */
    private static final Duration MAX_SENDING_PAUSE = Duration.ofMinutes(5);

    private final Path folder;
    private final LongSupplier nanoClock;
    private volatile @Nullable SnapshotInfo latest;

    /** For each snapshot, the last time at which Ratis asked for its files. It does so for each chunk that it sends. */
    private final Map<TermIndex, Long> readNanos = new ConcurrentHashMap<>();

    private long latestSinceNanos;

    /** @param folder Ratis' folder for the state machine, as an absolute path; a received snapshot replaces it */
    JournalSnapshots(Path folder, LongSupplier nanoClock) {
        this.folder = folder;
        this.nanoClock = nanoClock;
    }

    /** Finds the latest snapshot, and forces it to disk, which Ratis does not do for a received one. */
    synchronized Optional<Path> load() throws IOException {
        List<TermIndex> all = list();
        if (all.isEmpty()) return Optional.empty();
        forceAll(path(all.getLast()));
        publish(all.getLast());
        return Optional.of(path(all.getLast()));
    }

    synchronized void take(JournalReplica replica, TermIndex last) throws IOException {
        if (Files.exists(path(last))) return;
        Path unfinished = folder.resolve("unfinished");
        FileUtils.deleteFully(unfinished);
        replica.snapshot(Files.createDirectories(unfinished));
        forceAll(unfinished);
        AtomicFile.rename(unfinished, path(last));
        publish(last);
    }

    private void publish(TermIndex last) throws IOException {
        AtomicFile.force(folder);
        AtomicFile.force(folder.getParent());
        // Without a digest, Ratis computes one while it sends the file.
        latest =
                new FileListSnapshotInfo(
                        files(path(last)).stream()
                                .map(file -> new FileInfo(file, null))
                                .toList(),
                        last) {
                    @Override
                    public List<FileInfo> getFiles() {
                        readNanos.put(last, nanoClock.getAsLong());
                        return super.getFiles();
                    }
                };
        latestSinceNanos = nanoClock.getAsLong();
    }

    /** Deletes old snapshots, except those that are being sent, however long that takes. */
    synchronized void deleteOld() throws IOException {
        long now = nanoClock.getAsLong();
        readNanos.values().removeIf(read -> now - read >= MAX_SENDING_PAUSE.toNanos());
        int kept = now - latestSinceNanos < OLDER_KEPT_FOR.toNanos() ? MOST_KEPT : 1;
        List<TermIndex> all = list();
        for (int i = 0; i < all.size() - kept; i++)
            if (!readNanos.containsKey(all.get(i))) FileUtils.deleteFully(path(all.get(i)));
    }

    private List<TermIndex> list() throws IOException {
        if (!Files.isDirectory(folder)) return List.of();
        return files(folder).stream()
                .map(file -> NAME.matcher(file.getFileName().toString()))
                .filter(Matcher::matches)
                .map(name -> TermIndex.valueOf(Long.parseLong(name.group(1)), Long.parseLong(name.group(2))))
                .sorted()
                .toList();
    }

    private Path path(TermIndex last) {
        return folder.resolve("term-" + last.getTerm() + "-index-" + last.getIndex());
    }

    private static List<Path> files(Path parent) throws IOException {
        try (var files = Files.list(parent)) {
            return files.filter(file -> !file.toString().endsWith(MD5FileUtil.MD5_SUFFIX))
                    .sorted()
                    .toList();
        }
    }

    private static void forceAll(Path snapshot) throws IOException {
        for (Path file : files(snapshot)) AtomicFile.force(file);
        AtomicFile.force(snapshot);
    }

    @Override
    public @Nullable SnapshotInfo getLatestSnapshot() {
        return latest;
    }

    @Override
    public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) throws IOException {
        deleteOld();
    }

    @Override
    public void init(RaftStorage storage) {}

    @Override
    public void format() {}
}
