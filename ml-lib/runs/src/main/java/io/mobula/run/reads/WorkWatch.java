package io.mobula.run.reads;

import io.mobula.api.Mobula;
import io.mobula.api.spi.ProgramFiles;
import io.mobula.api.spi.Providers;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.ThisProgram;
import io.mobula.run.log.StepReads;
import io.mobula.run.log.StepReads.Kind;
import io.mobula.run.log.Values;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells a saved sweep or training run which files one of its tasks uses. Only for the thread of the user's code. */
public final class WorkWatch implements AutoCloseable {

    /** The work runs so many times as long as a look at its files has taken, before the next look. */
    private static final int WORK_PER_LOOK = 50;

    private static final int MAX_RESULT_FOLDERS = 1_000;
    private static final Logger LOG = LoggerFactory.getLogger(WorkWatch.class);
    private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

    /** A folder to which work with this code only writes. Listing it in each of many trials would take quadratic time. */
    private record ResultFolder(int hashOfCode, Path path) {}

    private static final Set<ResultFolder> RESULT_FOLDERS = ConcurrentHashMap.newKeySet();

    static {
        ThisProgram.resetAtEachEnd(RESULT_FOLDERS::clear);
        ThisProgram.resetAtEachEnd(() -> HAS_WARNED.set(false));
    }

    private static final ScopedValue<WorkWatch> CURRENT = ScopedValue.newInstance();

    private final ReadTracker tracker;
    private final int hashOfCode;
    private final CapturedReads captured;
    private final Consumer<SeenFiles> run;

    private SeenFiles told = new SeenFiles(StepReads.NONE, Map.of(), false);
    private long dueNanos = System.nanoTime();

    /**
     * @param config the arguments of this task
     * @param run returns when the run has got the files
     */
    public WorkWatch(WorkTexts texts, @Nullable Object config, Consumer<SeenFiles> run) {
        this.run = run;
        this.hashOfCode = texts.ofJava().inCode().hashCode();
        var values = new Values(
                RunStorage.of(Mobula.current()), Thread.currentThread().getContextClassLoader());
        this.tracker = new ReadTracker(ReadTracker.Need.OF_LONG_WORK, values, Optional.empty());
        this.captured = new CapturedReads(values.storage());
        try {
            name(texts.ofJava(), config);
            Optional<ProgramFiles.Copy> copy = Providers.get().programFiles().flatMap(ProgramFiles::copy);
            for (String name : texts.captured()) {
                captured.watch(name, Path.of(name));
                copy.flatMap(here -> here.find(Path.of(name))).ifPresent(path -> captured.watch(name, path));
            }
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    /** Empty outside a trial that is watched. */
    public static Optional<WorkWatch> find() {
        return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
    }

    public void call(ScopedValue.CallableOp<Boolean, Exception> trial) throws Exception {
        var _ = ScopedValue.where(CURRENT, this).call(trial);
    }

    /**
     * Notes that the task has just got a copy of the program's folder for itself.
     *
     * @param original this node's folder of the program, if it is known
     */
    public void useCopy(Optional<Path> original, Path copy) {
        captured.useCopy(original, copy);
    }

    private void name(JavaTexts ofWork, @Nullable Object config) {
        var texts = new JavaTexts.Builder(ofWork);
        tracker.nameInValue(config, part -> {
            texts.addPart(part);
            return false;
        });
        // Work in another language has no texts.
        if (ofWork.equals(JavaTexts.NONE)) return;
        JavaTexts all = texts.build();
        // The texts of the work already have those of its settings.
        Predicate<Path> isOfConfig = file ->
                all.inValues().contains(file.toString()) && !ofWork.inValues().contains(file.toString());
        tracker.nameInJava(
                new JavaPaths(all, isOfConfig), path -> RESULT_FOLDERS.contains(new ResultFolder(hashOfCode, path)));
    }

    /** Call it before each report, so that the run has the files before the results that they have led to. */
    public void beforeReport() {
        long beginNanos = System.nanoTime();
        if (beginNanos - dueNanos < 0) return;
        var seen = new SeenFiles(look(), captured.soFar(), false);
        dueNanos = System.nanoTime() + WORK_PER_LOOK * (System.nanoTime() - beginNanos);
        tell(seen);
    }

    /** @param hasReturned false if the user's code has thrown or was stopped, or if other ranks may still write */
    public void end(boolean hasReturned) {
        StepReads reads = look();
        tell(new SeenFiles(
                reads, captured.soFar(), hasReturned && !reads.inputs().isEmpty()));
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

    private void tell(SeenFiles seen) {
        if (!seen.equals(told)) run.accept(seen);
        told = seen;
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
        captured.close();
        tracker.close();
    }
}
