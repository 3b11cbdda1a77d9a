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
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The {@link StepReads} of a run's finished tasks, from which the assets after them get their files. All items of a map
 * share one entry.
 *
 * <p>Thread safety: any thread.
 */
final class ReadsOfSteps {
    private record OfStep(Map<Read, Read> byPlace, Set<String> unseen) {}

    /** By the paths of the steps, without numbers. */
    private final Map<String, OfStep> steps = new TreeMap<>();

    synchronized void add(StepHistory ended) {
        StepReads reads = TaskReads.of(ended).orElse(StepReads.NONE);
        if (reads.equals(StepReads.NONE)) return;
        OfStep step = steps.computeIfAbsent(
                StepPaths.label(ended.path()), _ -> new OfStep(new LinkedHashMap<>(), new LinkedHashSet<>()));
        for (Read read : reads.reads())
            if (step.byPlace.size() < 2 * ReadTracker.MAX_READS) step.byPlace.put(read.withDigest(""), read);
            else if (read.kind() != Kind.WRITTEN) step.unseen.add(ReadTracker.tooMany());
        if (step.unseen.size() < ReadTracker.MAX_READS) step.unseen.addAll(reads.unseen());
    }

    /**
     * The inputs of an asset. A file that one of its steps has written only carries data between them, and another run may
     * overwrite it.
     *
     * @param before the steps without assets before its step. Each stands for the steps within it too
     */
    synchronized StepReads forAsset(StepReads own, Collection<String> before) {
        var all = new ArrayList<>(own.reads());
        var unseen = new ArrayList<>(own.unseen());
        steps.forEach((path, step) -> {
            if (StepPaths.withOuterSteps(path).stream().noneMatch(before::contains)) return;
            all.addAll(step.byPlace.values());
            unseen.addAll(step.unseen);
        });
        Set<Path> written = all.stream()
                .filter(read -> read.kind() == Kind.WRITTEN)
                .map(ReadsOfSteps::place)
                .collect(Collectors.toSet());
        List<Read> inputs = all.stream()
                .filter(read -> switch (read.kind()) {
                    case WRITTEN -> false;
                    case DECLARED, CONTENTS ->
                        !written.contains(place(read)) || !read.types().isEmpty();
                    case NAMES, PACKAGE, OF_PROJECT -> true;
                })
                .distinct()
                .toList();
        if (inputs.size() > ReadTracker.MAX_READS) unseen.add(ReadTracker.tooMany());
        return new StepReads(inputs.stream().limit(ReadTracker.MAX_READS).toList(), unseen);
    }

    private static Path place(Read read) {
        return Path.of(read.workingFolder()).resolve(read.path()).normalize();
    }
}
