package io.mobula.train.saved;

import io.mobula.api.spi.AtomicFile;
import io.mobula.api.spi.Transaction;
import io.mobula.run.log.RunData;
import io.mobula.run.log.StoredFingerprint;
import io.mobula.run.reads.SavedWork;
import io.mobula.run.reads.SeenFiles;
import io.mobula.run.reads.WorkFiles;
import io.mobula.run.record.Field;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.StoredRecord;
import io.mobula.workflow.library.WorkFacts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The fingerprints of the loops that have made the checkpoint or the result of a run, the newest last. There are several
 * after a start that has kept the work of another loop.
 *
 * @param newestFrom the {@linkplain TrainLog#progress progress} of the run when the newest loop started
 * @param files those of each loop; empty if they are not known
 */
@StoredRecord(102)
public record TrainedWith(
        @Field(1) List<StoredFingerprint> loops,
        @Field(2) long newestFrom,
        @Field(3) List<WorkFiles> files) implements RunData.Item {
    public static final TrainedWith NONE = new TrainedWith(List.of(), 0, List.of());

    private static final String SLOT = "trained-with";
    private static final String FILE = ".trained-with";

    /** Any two earlier loops make every further start a change, so more need not be stored. */
    private static final int MAX_EARLIER = 2;

    public static TrainedWith of(RunData run) {
        return run.get(SLOT, TrainedWith.class).orElse(NONE);
    }

    public void saveIn(RunData run, Transaction change) {
        run.put(change, SLOT, this);
    }

    /** Reads the file beside the checkpoints of a run. */
    public static TrainedWith of(Path folder) {
        try {
            Path file = folder.resolve(FILE);
            return Files.exists(file) ? RecordCodec.read(Files.readAllBytes(file), TrainedWith.class) : NONE;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void saveIn(Path folder) {
        try {
            byte[] bytes = RecordCodec.bytes(this);
            AtomicFile.at(folder.resolve(FILE)).write(out -> out.write(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public List<String> differencesTo(WorkFacts loop) {
        WorkFacts present = loop.after(newest());
        return works().stream()
                .flatMap(saved -> present.differencesFrom(saved).stream())
                .distinct()
                .toList();
    }

    /** Leaves out the newest loop if it has saved nothing. */
    public TrainedWith at(long progress) {
        return loops.isEmpty() || progress > newestFrom ? this : of(works().subList(0, loops.size() - 1), 0);
    }

    /** The record for a start of this loop at this progress. */
    public TrainedWith and(WorkFacts loop, long progress) {
        WorkFacts present = loop.after(newest());
        List<SavedWork> earlier = at(progress).works();
        // The present loop has the files of the equal ones, so one of those suffices.
        Stream<SavedWork> equal = earlier.reversed().stream()
                .filter(work -> present.differencesFrom(work).isEmpty())
                .limit(1);
        Stream<SavedWork> others = earlier.stream()
                .filter(work -> !present.differencesFrom(work).isEmpty())
                .distinct()
                .limit(MAX_EARLIER);
        return of(
                Stream.concat(Stream.concat(others, equal), Stream.of(present.toSave()))
                        .toList(),
                progress);
    }

    /** Adds the files that a rank of the newest loop has used. */
    public TrainedWith and(SeenFiles seen) {
        if (loops.isEmpty()) return this;
        var all = new ArrayList<>(works());
        SavedWork last = all.removeLast();
        all.add(new SavedWork(last.facts(), last.files().and(seen)));
        return of(all, newestFrom);
    }

    /** The record for a start from the beginning. */
    public TrainedWith only(WorkFacts loop) {
        return of(List.of(loop.after(newest()).toSave()), 0);
    }

    private static TrainedWith of(List<SavedWork> works, long newestFrom) {
        return new TrainedWith(
                works.stream().map(SavedWork::facts).toList(),
                newestFrom,
                works.stream().map(SavedWork::files).toList());
    }

    private List<SavedWork> works() {
        return IntStream.range(0, loops.size())
                .mapToObj(i -> new SavedWork(loops.get(i), i < files.size() ? files.get(i) : WorkFiles.NONE))
                .toList();
    }

    private Optional<SavedWork> newest() {
        return works().reversed().stream().findFirst();
    }
}
