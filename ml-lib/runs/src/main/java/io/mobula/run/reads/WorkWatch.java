package io.mobula.run.reads;

import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.log.StepReads;
import io.mobula.run.log.StepReads.Kind;
import io.mobula.run.log.Values;
import io.mobula.run.reuse.JobEnd;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells a saved sweep or training run which files one of its tasks uses. Only for the thread of the user's code. */
public final class WorkWatch implements AutoCloseable {

    /** Processes with an earlier protocol lack the class of {@link SeenFiles}. */
    public static final int SINCE_PROTOCOL = 7;

    /** The work runs so many times as long as a look at its files has taken, before the next look. */
    private static final int WORK_PER_LOOK = 50;

    private static final int MAX_RESULT_FOLDERS = 1_000;
    private static final Logger LOG = LoggerFactory.getLogger(WorkWatch.class);
    private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

    /** A folder to which work with this code only writes. Listing it in each of many trials would take quadratic time. */
    private record ResultFolder(int hashOfCode, Path path) {}

    private static final Set<ResultFolder> RESULT_FOLDERS = ConcurrentHashMap.newKeySet();

    static {
        JobEnd.always(RESULT_FOLDERS::clear);
        JobEnd.always(() -> HAS_WARNED.set(false));
    }

    private final ReadTracker tracker;
    private final int hashOfCode;
    private final Set<String> updated;
    private final Consumer<SeenFiles> run;

    private StepReads told = StepReads.NONE;
    private long dueNanos = System.nanoTime();

    /**
     * @param config the arguments of this task
     * @param run returns when the run has got the files
     */
    public WorkWatch(JavaTexts ofWork, @Nullable Object config, Consumer<SeenFiles> run) {
        this.run = run;
        this.hashOfCode = ofWork.inCode().hashCode();
        var values = new Values(
                RunStorage.of(Mobula.current()), Thread.currentThread().getContextClassLoader());
        this.tracker = new ReadTracker(ReadTracker.Need.OF_LONG_WORK, values, Optional.empty());
        this.updated = ofWork.updated().stream().map(Path::toString).collect(Collectors.toSet());
        try {
            name(ofWork, config);
        } catch (RuntimeException | Error e) {
            tracker.close();
            throw e;
        }
    }

    private void name(JavaTexts ofWork, @Nullable Object config) {
        var texts = new JavaTexts.Builder(ofWork);
        tracker.nameInValue(config, part -> {
            texts.addPart(part);
            return false;
        });
        // Work in another language has no texts.
        if (!ofWork.equals(JavaTexts.NONE))
            tracker.nameInJava(
                    new JavaPaths(texts.build()), path -> RESULT_FOLDERS.contains(new ResultFolder(hashOfCode, path)));
    }

    /** Call it before each report, so that the run has the files before the results that they have led to. */
    public void beforeReport() {
        long beginNanos = System.nanoTime();
        if (beginNanos - dueNanos < 0) return;
        StepReads reads = look();
        dueNanos = System.nanoTime() + WORK_PER_LOOK * (System.nanoTime() - beginNanos);
        if (!reads.reads().equals(told.reads())) tell(reads, false);
    }

    /** @param hasReturned false if the user's code has thrown or was stopped, or if other ranks may still write */
    public void end(boolean hasReturned) {
        StepReads reads = look();
        // Another task may write such a file, so it is never confirmed.
        var sure = new StepReads(
                reads.reads().stream()
                        .filter(read -> !read.isInput() || !updated.contains(read.path()))
                        .toList(),
                List.of());
        boolean confirms = hasReturned && !sure.inputs().isEmpty();
        if (!reads.reads().equals(told.reads()) && !(confirms && sure.equals(reads))) tell(reads, false);
        if (confirms) tell(sure, true);
        if (hasReturned) noteResultFolders(reads);
    }

    private StepReads look() {
        StepReads reads = tracker.soFar();
        if (reads.unseen().contains(ReadTracker.TOO_MANY) && !HAS_WARNED.getAndSet(true))
            LOG.warn(
                    "This work uses more files than Mobula can record, so a resumed run notices only the changes of some."
                            + " Capture a version or a date of the data");
        return new StepReads(
                reads.reads().stream()
                        .filter(read -> read.kind() == Kind.WRITTEN || isData(read))
                        .map(read -> read.isInput() ? read : StepReads.Read.of(Kind.WRITTEN, read.path(), ""))
                        .toList(),
                List.of());
    }

    private boolean isData(StepReads.Read read) {
        return read.isInput() && read.kind() != Kind.UNOPENED && !read.digest().isEmpty();
    }

    private void tell(StepReads reads, boolean isFinal) {
        run.accept(new SeenFiles(reads, isFinal));
        told = reads;
    }

    private void noteResultFolders(StepReads reads) {
        if (RESULT_FOLDERS.size() >= MAX_RESULT_FOLDERS) RESULT_FOLDERS.clear();
        for (StepReads.Read read : reads.reads()) {
            Path path = Path.of(read.path());
            if (read.kind() == Kind.WRITTEN
                    && Files.isDirectory(path)
                    && reads.inputs().stream()
                            .noneMatch(input -> Path.of(input.path()).startsWith(path)))
                RESULT_FOLDERS.add(new ResultFolder(hashOfCode, path));
        }
    }

    @Override
    public void close() {
        tracker.close();
    }
}
