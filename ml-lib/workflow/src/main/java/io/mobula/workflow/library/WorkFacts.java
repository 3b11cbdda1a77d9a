package io.mobula.workflow.library;

import io.mobula.api.Mobula;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StoredFingerprint;
import io.mobula.run.log.StoredFingerprint.Fact;
import java.io.Serializable;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The fingerprint of a trainable or a training loop: its code, its captured values, and the files that both name.
 */
public final class WorkFacts {
    /** The text of a captured path without contents. The work may write that file itself, so it never counts. */
    static final String NO_INPUT = "no input";

    /** Begins the name of the fact of a captured path. */
    static final String PATH = "the path ";

    private final StoredFingerprint fingerprint;
    /** See {@link io.mobula.run.exec.CapturedFiles#earlierFileVersions}. */
    private final StoredFingerprint earlierFiles;
    /** The words for facts whose stored names must not depend on the compiler's options or show a text. */
    private final Map<String, String> labels;
    /** By the names of their facts. */
    private final Map<String, CapturedFolder> folders;
    /** When the saved work last ended, if that is known. */
    private final OptionalLong endMillis;

    WorkFacts(
            StoredFingerprint fingerprint,
            StoredFingerprint earlierFiles,
            Map<String, String> labels,
            Map<String, CapturedFolder> folders,
            OptionalLong endMillis) {
        this.fingerprint = fingerprint;
        this.earlierFiles = earlierFiles;
        this.labels = labels;
        this.folders = folders;
        this.endMillis = endMillis;
    }

    /** @param function the interface with the method that runs the work */
    public static WorkFacts of(Mobula mobula, Serializable work, Class<?> function) {
        return new WorkReader(mobula, work.getClass().getClassLoader(), function).read(work);
    }

    public StoredFingerprint fingerprint() {
        return fingerprint;
    }

    /** These facts, to be compared with those of a saved run. Find the run before a claim changes its state. */
    public WorkFacts against(Optional<FoundRun> saved) {
        Optional<RunSummary> ended =
                saved.map(FoundRun::whenFound).filter(run -> run.state().hasEnded());
        return ended.map(run ->
                        new WorkFacts(fingerprint, earlierFiles, labels, folders, OptionalLong.of(run.changedMillis())))
                .orElse(this);
    }

    /** These facts for a later start. A captured path counts only if it had contents before, and has them now. */
    public WorkFacts after(Optional<StoredFingerprint> lastStart) {
        StoredFingerprint aligned = fingerprint;
        for (Fact before : lastStart.orElse(StoredFingerprint.EMPTY).facts()) {
            if (isOfEarlierForm(before)) aligned = aligned.with(before);
            if (!before.name().startsWith(PATH)) continue;
            for (Fact now : fingerprint.facts())
                if (now.name().equals(before.name()) && !mayDiffer(before, now)) aligned = aligned.with(before);
        }
        return new WorkFacts(aligned, earlierFiles, labels, folders, endMillis);
    }

    /** Whether the fact is of a file that has not changed since an earlier release stored it, or that no longer counts. */
    private boolean isOfEarlierForm(Fact before) {
        return earlierFiles.facts().contains(before)
                || (names(earlierFiles).contains(before.name())
                        && !names(fingerprint).contains(before.name()));
    }

    private boolean mayDiffer(Fact before, Fact now) {
        if (now.text().equals(NO_INPUT) || before.text().equals(NO_INPUT)) return false;
        CapturedFolder folder = folders.get(now.name());
        return folder == null || folder.differsFrom(before.text(), endMillis);
    }

    /** Phrases such as {@code the captured value 'data' has changed}; empty for the same work. */
    public List<String> differencesFrom(StoredFingerprint earlier) {
        // A captured path that comes or goes has changed a value too. A path in the code may have been missing.
        Set<String> both = names(earlier);
        both.retainAll(names(fingerprint));
        Predicate<Fact> counts = fact -> !fact.name().startsWith(PATH) || both.contains(fact.name());
        return labelled(fingerprint.only(counts)).differencesFrom(labelled(earlier.only(counts)));
    }

    private static Set<String> names(StoredFingerprint fingerprint) {
        return fingerprint.facts().stream().map(Fact::name).collect(Collectors.toCollection(HashSet::new));
    }

    private StoredFingerprint labelled(StoredFingerprint stored) {
        return new StoredFingerprint(stored.facts().stream()
                .map(fact -> new Fact(
                        fact.step(), labels.getOrDefault(fact.name(), fact.name()), fact.isCode(), fact.text()))
                .toList());
    }

    /** Joins phrases for a message, and leaves out all but the first few. */
    public static String sentence(List<String> phrases) {
        return StoredFingerprint.sentence(phrases);
    }
}
