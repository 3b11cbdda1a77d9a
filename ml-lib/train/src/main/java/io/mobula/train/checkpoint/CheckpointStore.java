package io.mobula.train.checkpoint;

import io.mobula.train.checkpoint.CheckpointException.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes, finds and deletes the checkpoints of one run, in {@code <folder>/<run>/step-<number>/}.
 *
 * <p>A checkpoint is written to a temporary folder, forced to the disk, and renamed. So a crash at any moment leaves
 * the earlier checkpoints intact. Checkpoints that are no longer needed are deleted afterwards.
 *
 * <p>Thread safety: one thread. While a store is open, no process can open a second one on the same folder.
 *
 * <p>Failure: {@link CheckpointException}. A failed commit has changed nothing, and may be tried again.
 */
public final class CheckpointStore implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CheckpointStore.class);
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}");
    private static final String STEP = "step-";
    private static final String PARTIAL = ".partial-";
    private static final String REMOVED = ".removed-";
    private static final String DAMAGED = "damaged-";

    private final Path folder;
    private final String run;
    private final Checkpoints policy;
    private final FolderLock lock;
    private final Disk disk;

    private CheckpointStore(Path folder, String run, Checkpoints policy, FolderLock lock, Disk disk) {
        this.folder = folder;
        this.run = run;
        this.policy = policy;
        this.lock = lock;
        this.disk = disk;
    }

    /**
     * Creates the run's folder, checks that it can be written to, and deletes unfinished checkpoints of a crashed process.
     *
     * @param run letters, digits, dots, dashes and underscores, at most 128: it names a folder
     */
    public static CheckpointStore open(Checkpoints policy, String run) {
        return open(policy, run, Disk.REAL);
    }

    static CheckpointStore open(Checkpoints policy, String run, Disk disk) {
        if (!NAME.matcher(run).matches()) {
            throw new IllegalArgumentException(
                    "A run's name must be a valid folder name: " + run + " does not match " + NAME.pattern());
        }
        Path folder = policy.folder().resolve(run);
        FolderLock lock = FolderLock.take(folder);
        try {
            var store = new CheckpointStore(folder, run, policy, lock, disk);
            store.removeLeftovers();
            if (policy.start() == Checkpoints.Start.ANEW) store.refuseEarlierRun();
            return store;
        } catch (RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    private void refuseEarlierRun() {
        List<Path> earlier = stepFolders();
        if (earlier.isEmpty()) return;
        throw new CheckpointException(
                Reason.EARLIER_RUN,
                "Folder " + folder + " holds " + earlier.size() + " checkpoints of an earlier run, the newest "
                        + earlier.getLast().getFileName()
                        + ". Call resume() on Checkpoints to continue from it, choose another name, or remove the folder",
                null);
    }

    /**
     * Lists the checkpoints by step, without reading their values. Skips those with an unreadable manifest, with a
     * warning.
     */
    public List<Checkpoint> committed() {
        var found = new ArrayList<Checkpoint>();
        for (Path step : stepFolders()) {
            try {
                found.add(Checkpoint.open(step, policy.format()));
            } catch (CheckpointException e) {
                LOG.warn("Skipping a checkpoint: {}", e.getMessage());
            }
        }
        return found;
    }

    /** Returns the newest intact checkpoint. Skips newer, damaged ones with a warning. */
    public Optional<Checkpoint> newest() {
        for (Checkpoint checkpoint : committed().reversed()) {
            try {
                checkpoint.ranks().forEach(checkpoint::bytes);
                return Optional.of(checkpoint);
            } catch (CheckpointException e) {
                LOG.warn("Skipping a checkpoint and trying an older one: {}", e.getMessage());
            }
        }
        return Optional.empty();
    }

    /**
     * Like {@link #newest()}, for a run with this number of ranks. Refuses a checkpoint with a value for each rank if
     * the numbers differ, because values would be lost or used twice.
     */
    public Optional<Checkpoint> newest(int ranks) {
        Optional<Checkpoint> newest = newest();
        int values = newest.map(found -> found.ranks().size()).orElse(0);
        boolean each = values > 1 || policy.scope() == Checkpoints.Scope.EVERY_RANK;
        if (newest.isEmpty() || !each || values == ranks) return newest;
        throw new CheckpointException(
                Reason.OTHER_RANKS,
                "Run " + run + " cannot be resumed with " + ranks
                        + " workers: its newest checkpoint has a value for each of "
                        + values
                        + ". Use that number of workers, or start a run with another name from Checkpoint.open("
                        + newest.get().path() + ")",
                null);
    }

    /**
     * Like {@link #newest(int)}, and renames newer, damaged checkpoints. Otherwise they would count as the newest, and
     * the checkpoints that the run writes next would be deleted.
     */
    public Optional<Checkpoint> resume(int ranks) {
        Optional<Checkpoint> newest = newest(ranks);
        newest.ifPresent(Checkpoint::checkFormat);
        String last = name(newest.map(Checkpoint::step).orElse(0L));
        for (Path step : stepFolders()) {
            if (step.getFileName().toString().compareTo(last) > 0) markDamaged(step);
        }
        return newest;
    }

    private void markDamaged(Path step) {
        Path aside = folder.resolve(DAMAGED + step.getFileName());
        try {
            checkReadable(step);
            deleteAll(aside);
            disk.rename(step, aside);
        } catch (IOException e) {
            throw FolderLock.unusable("Run " + run, folder, e);
        }
        LOG.warn("{} is damaged and was renamed to {}. Remove it", step, aside.getFileName());
    }

    /**
     * Throws if a file cannot be read. The checkpoint may still be intact then, so it must not be marked as damaged.
     */
    private static void checkReadable(Path step) throws IOException {
        try (Stream<Path> files = Files.list(step)) {
            for (Path file : files.toList()) {
                try (InputStream in = Files.newInputStream(file)) {
                    in.transferTo(OutputStream.nullOutputStream());
                }
            }
        }
    }

    private static String name(long step) {
        return String.format(Locale.ROOT, "%s%012d", STEP, step);
    }

    /** Returns the checkpoint with the best metric; empty if none has a metric, or if the ranks disagree about the best. */
    public Optional<Checkpoint> best() {
        List<Checkpoint> all = committed();
        List<Long> steps = policy.retention()
                .candidates(all.stream().map(Checkpoint::entry).toList(), 1);
        if (steps.size() <= 1)
            return all.stream().filter(one -> steps.contains(one.step())).findFirst();
        LOG.warn(
                "Run {} has no best checkpoint: its ranks disagree about the steps {}, and the numbers of rows behind the metric are unknown. These checkpoints are in {}. Combine the metric with collective() before the report",
                run,
                steps,
                folder);
        return Optional.empty();
    }

    /**
     * Writes a checkpoint, replacing one of the same step, and deletes those that are no longer needed.
     *
     * @param step the number of the report, from 1
     * @param parts the encoded values by rank
     */
    public Checkpoint commit(long step, OptionalDouble metric, SortedMap<Integer, byte[]> parts) {
        return commit(step, metric, List.of(), parts);
    }

    /**
     * Like {@link #commit(long, OptionalDouble, SortedMap)}, for a metric that is the plain mean of values whose weights
     * are unknown. Another checkpoint counts as better only if it is better with any weights.
     */
    public Checkpoint commit(
            long step, OptionalDouble metric, List<Double> metricOfRanks, SortedMap<Integer, byte[]> parts) {
        Path partial = folder.resolve(PARTIAL + step);
        Path whole = folder.resolve(name(step));
        try {
            Files.createDirectories(partial);
            var entries = new ArrayList<Manifest.Part>();
            for (var part : parts.entrySet()) {
                Manifest.Part entry = Manifest.Part.of(part.getKey(), part.getValue());
                disk.write(partial.resolve(entry.file()), part.getValue());
                entries.add(entry);
            }
            var manifest = new Manifest(run, step, metric, policy.format().id(), entries, metricOfRanks);
            disk.write(partial.resolve(Manifest.FILE), manifest.encoded());
            disk.force(partial);
            remove(whole);
            disk.rename(partial, whole);
            disk.force(folder);
            retain();
            return new Checkpoint(whole, manifest, policy.format());
        } catch (IOException e) {
            discard(partial);
            throw FolderLock.unusable("Checkpoint of step " + step + " of run " + run, folder, e);
        }
    }

    /** Deletes all checkpoints of the run. */
    public void clear() {
        try {
            for (Path step : stepFolders()) remove(step);
            disk.force(folder);
        } catch (IOException e) {
            throw FolderLock.unusable("Run " + run, folder, e);
        }
    }

    private void retain() {
        List<Checkpoint> all = committed();
        Set<Long> kept =
                policy.retention().kept(all.stream().map(Checkpoint::entry).toList());
        for (Checkpoint checkpoint : all) {
            if (kept.contains(checkpoint.step())) continue;
            try {
                remove(checkpoint.path());
            } catch (IOException e) {
                LOG.warn(
                        "Checkpoint {} is no longer needed, but could not be deleted: {}. Remove it",
                        checkpoint.path(),
                        e.toString());
            }
        }
    }

    /** Renames the checkpoint before deleting it, so that no reader finds it with files missing. */
    private void remove(Path whole) throws IOException {
        if (!Files.exists(whole)) return;
        Path removed = folder.resolve(REMOVED + whole.getFileName());
        disk.rename(whole, removed);
        deleteAll(removed);
    }

    private void removeLeftovers() {
        entries(PARTIAL).forEach(CheckpointStore::discard);
        entries(REMOVED).forEach(CheckpointStore::discard);
    }

    private List<Path> stepFolders() {
        return entries(STEP);
    }

    private List<Path> entries(String prefix) {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(path -> path.getFileName().toString().startsWith(prefix))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw FolderLock.unusable("Run " + run, folder, e);
        } catch (UncheckedIOException e) {
            throw FolderLock.unusable("Run " + run, folder, Objects.requireNonNull(e.getCause()));
        }
    }

    private static void discard(Path path) {
        try {
            deleteAll(path);
        } catch (IOException e) {
            LOG.warn("{} is incomplete and could not be deleted: {}. Remove it", path, e.toString());
        }
    }

    private static void deleteAll(Path path) throws IOException {
        if (!Files.exists(path)) return;
        try (Stream<Path> all = Files.walk(path)) {
            for (Path each : all.sorted(Comparator.reverseOrder()).toList()) Files.deleteIfExists(each);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Releases the lock on the folder. */
    @Override
    public void close() {
        lock.close();
    }
}
