package io.mobula.workflow.library;

import io.mobula.api.Mobula;
import io.mobula.api.spi.Migration;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.log.StoredFingerprint;
import io.mobula.run.log.StoredFingerprint.Fact;
import io.mobula.run.reads.ReadCheck;
import io.mobula.run.reads.SavedWork;
import io.mobula.run.reads.WorkFiles;
import io.mobula.run.reads.WorkTexts;
import io.mobula.run.reads.WorkWatch;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The fingerprint of a trainable or a training loop: its code, its captured values, and its files. */
public final class WorkFacts {

    /**
     * All that is known of the work besides its fingerprint.
     *
     * @param earlierFiles see {@link io.mobula.run.exec.CapturedFiles#earlierFileVersions}
     * @param labels the words for facts whose stored names must not depend on the compiler's options
     * @param paths those in its values, and those that its code names
     */
    record Source(RunStorage storage, StoredFingerprint earlierFiles, Map<String, String> labels, List<Path> paths) {}

    private static final String PATH = "the path ";

    private final SavedWork work;
    private final Source source;
    /** The last time at which the saved work may have written a file. */
    private final long endMillis;

    WorkFacts(SavedWork work, Source source, long endMillis) {
        this.work = work;
        this.source = source;
        this.endMillis = endMillis;
    }

    /** @param function the interface with the method that runs the work */
    public static WorkFacts of(Mobula mobula, Serializable work, Class<?> function) {
        return new WorkReader(mobula, work.getClass().getClassLoader()).read(work, function);
    }

    /** The texts for the {@link WorkWatch} of each task. */
    public static WorkTexts textsToWatch(Mobula mobula, Serializable work, Class<?> function) {
        return WorkCode.texts(RunStorage.of(mobula), work, function);
    }

    public SavedWork toSave() {
        return work;
    }

    /** These facts, to be compared with those of a saved run. Find the run before a claim changes its state. */
    public WorkFacts against(Optional<FoundRun> saved) {
        return saved.flatMap(FoundRun::lastWriteMillis)
                .map(millis -> new WorkFacts(work, source, millis))
                .orElse(this);
    }

    /** These facts for a later start. */
    public WorkFacts after(Optional<SavedWork> lastStart) {
        if (lastStart.isEmpty()) return this;
        StoredFingerprint before = lastStart.get().facts();
        StoredFingerprint aligned = work.facts();
        for (Fact fact : before.facts()) if (isOfEarlierForm(fact)) aligned = aligned.with(fact);
        WorkFiles files = work.files()
                .ignoring(savedPaths(before)
                        .map(saved -> saved.outputs(source.paths, endMillis))
                        .orElse(List.of()))
                .after(lastStart.get().files(), aligned.equals(before), new ReadCheck(source.storage), endMillis);
        return new WorkFacts(new SavedWork(aligned, files), source, endMillis);
    }

    /** Whether the fact is of a file that has not changed since an earlier release stored it, or that no longer counts. */
    private boolean isOfEarlierForm(Fact before) {
        return source.earlierFiles.facts().contains(before)
                || (names(source.earlierFiles).contains(before.name())
                        && !names(work.facts()).contains(before.name()));
    }

    /** Phrases such as {@code the captured value 'data' has changed}; empty for the same work. Call {@link #after} first. */
    public List<String> differencesFrom(SavedWork earlier) {
        StoredFingerprint facts = earlier.facts().only(fact -> !fact.name().startsWith(PATH));
        var phrases = new ArrayList<>(labelled(work.facts()).differencesFrom(labelled(facts)));
        phrases.addAll(earlier.files().changes(new ReadCheck(source.storage), work.files()));
        List<Path> counted = source.paths.stream()
                .filter(path -> !work.files().ignores(path.toString()))
                .toList();
        savedPaths(earlier.facts())
                .ifPresent(saved -> phrases.addAll(saved.changes(counted, source.storage::hashFile)));
        return phrases;
    }

    /** Present if the fingerprint has facts about paths, which only the migration understands. */
    static Optional<Migration.SavedPaths> savedPaths(StoredFingerprint saved) {
        Map<String, String> texts = saved.facts().stream()
                .filter(fact -> fact.name().startsWith(PATH))
                .collect(Collectors.toMap(fact -> fact.name().substring(PATH.length()), Fact::text));
        return texts.isEmpty() ? Optional.empty() : Optional.of(Migration.get().pathsOf(texts));
    }

    private static Set<String> names(StoredFingerprint fingerprint) {
        return fingerprint.facts().stream().map(Fact::name).collect(Collectors.toSet());
    }

    private StoredFingerprint labelled(StoredFingerprint stored) {
        return new StoredFingerprint(stored.facts().stream()
                .map(fact -> new Fact(
                        fact.step(), source.labels.getOrDefault(fact.name(), fact.name()), fact.isCode(), fact.text()))
                .toList());
    }

    /** Joins phrases for a message, and leaves out all but the first few. */
    public static String sentence(List<String> phrases) {
        return StoredFingerprint.sentence(phrases);
    }
}
