package io.mobula.run.exec;

import io.mobula.run.log.StepHistory;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.StepReads;
import io.mobula.run.log.StepReads.Kind;
import io.mobula.run.log.StepReads.Read;
import io.mobula.run.reads.ReadTracker;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The {@link StepReads} of a run's finished tasks, from which the assets after them get their files. All items of a map
 * share one entry.
 *
 * <p>Thread safety: any thread.
 */
final class ReadsOfSteps {
    private static final int BYTES_BESIDE_PATH = 40;
    private static final int MAX_UNSEEN = 10;

    private record OfStep(Map<Read, Read> byPlace, Set<String> unseen) {}

    /** By the paths of the steps, without numbers. */
    private final Map<String, OfStep> steps = new TreeMap<>();

    synchronized void add(StepHistory ended) {
        StepReads reads = TaskReads.of(ended).orElse(StepReads.NONE);
        if (reads.equals(StepReads.NONE)) return;
        OfStep step = steps.computeIfAbsent(
                StepPaths.label(ended.path()), _ -> new OfStep(new LinkedHashMap<>(), new LinkedHashSet<>()));
        for (Read read : reads.reads())
            // If a file has changed between two items, its first digest makes the asset stale.
            if (step.byPlace.size() < 2 * ReadTracker.MAX_READS)
                step.byPlace.merge(
                        read.withDigest(""), read, (first, next) -> next.isEdited() || next.isOutput() ? next : first);
            else if (read.isInput()) step.unseen.add(ReadTracker.TOO_MANY);
        for (String phrase : reads.unseen())
            if (step.unseen.size() < MAX_UNSEEN || phrase.equals(ReadTracker.TOO_MANY)) step.unseen.add(phrase);
    }

    /**
     * The inputs of an asset. A file that one of its steps has written only carries data between them, and another run may
     * overwrite it. But a changed file that was also read may be an edited input.
     *
     * @param before the steps without assets before its step. Each stands for the steps within it too
     * @param maxBytes the room in the record of the version
     */
    synchronized StepReads forAsset(StepReads own, Collection<String> before, int maxBytes) {
        var all = new ArrayList<>(own.reads());
        var unseen = new ArrayList<>(own.unseen());
        steps.forEach((path, step) -> {
            if (StepPaths.withOuterSteps(path).stream().noneMatch(before::contains)) return;
            all.addAll(step.byPlace.values());
            unseen.addAll(step.unseen);
        });
        var written = new HashSet<Path>();
        for (Read read : all)
            if (read.isOutput())
                for (Path path = place(read); path != null && written.add(path); ) path = path.getParent();
        var inputs = new LinkedHashSet<Read>();
        int bytes = 0;
        for (Read read : all) {
            boolean isWhole = (read.kind() == Kind.DECLARED || read.kind() == Kind.CONTENTS)
                    && read.types().isEmpty();
            boolean isInput = read.isInput() && !(isWhole && written.contains(place(read)));
            if (!(isInput || read.isEdited() || read.kind() == Kind.READ_BACK) || inputs.contains(read)) continue;
            bytes += read.path().length() + read.workingFolder().length() + BYTES_BESIDE_PATH;
            if (bytes <= maxBytes) inputs.add(read);
            else unseen.add(ReadTracker.TOO_MANY);
        }
        if (unseen.contains(ReadTracker.TOO_MANY)) unseen.addFirst(ReadTracker.TOO_MANY);
        return new StepReads(
                List.copyOf(inputs),
                unseen.stream().distinct().limit(MAX_UNSEEN).toList());
    }

    private static Path place(Read read) {
        return Path.of(read.workingFolder()).resolve(read.path()).normalize();
    }
}
