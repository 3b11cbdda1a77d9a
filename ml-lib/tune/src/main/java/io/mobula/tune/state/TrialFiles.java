package io.mobula.tune.state;

import io.mobula.run.log.RunData;
import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import io.mobula.tune.SavedFolder;
import io.mobula.workflow.folder.LocalFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The files that the trials of a saved sweep have written. Each task and rank has a slot {@code files/START/TRIAL/ORDER}.
 * A later start may give a trial another number, or repeat it. The log tells that, so no slot has to move.
 */
public final class TrialFiles {
    private static final String PREFIX = "files/";

    private final Map<String, List<String>> byStart;
    private final Map<Integer, List<String>> byTrial = new TreeMap<>();
    private Map<Integer, List<String>> discarded = Map.of();
    private int starts;

    public TrialFiles(RunData sweep) {
        byStart = sweep.slots(PREFIX).stream().sorted().collect(Collectors.groupingBy(slot -> slot.split("/", -1)[0]));
        if (byStart.isEmpty()) return;
        var _ = sweep.read(0, SweepEntry.class, this::follow);
        endStart();
    }

    /** @param start counted from 1 */
    static String slot(int start, int trial, int run, int request) {
        return String.format(Locale.ROOT, "%s%d/%d/%09d-%09d", PREFIX, start, trial, run, request);
    }

    private void follow(SweepEntry entry) {
        if (entry instanceof SweepEntry.Begun begun) {
            endStart();
            discarded = Map.copyOf(byTrial);
            if (begun.afresh()) byTrial.clear();
        } else if (entry instanceof SweepEntry.Retried(List<Integer> again)) again.forEach(byTrial::remove);
        else if (entry instanceof SweepEntry.Reused(Map<Integer, Integer> earlier))
            earlier.forEach((trial, before) -> byTrial.compute(trial, (_, _) -> discarded.get(before)));
    }

    private void endStart() {
        for (String slot : byStart.getOrDefault(Integer.toString(starts++), List.of()))
            byTrial.computeIfAbsent(Integer.valueOf(slot.split("/", -1)[1]), _ -> new ArrayList<>())
                    .add(slot);
    }

    public boolean isEmpty() {
        return byTrial.isEmpty();
    }

    /** The slots of a trial, the oldest first. */
    public List<String> of(int trial) {
        return byTrial.getOrDefault(trial, List.of());
    }

    /** The slots of the trials that were discarded. */
    List<String> unused() {
        Set<String> used = byTrial.values().stream().flatMap(List::stream).collect(Collectors.toSet());
        return byStart.values().stream()
                .flatMap(List::stream)
                .filter(slot -> !used.contains(slot))
                .map(PREFIX::concat)
                .toList();
    }

    /** Writes the files of the slots into a folder, and returns their paths. Of two versions, the later gets the name. */
    public static List<Path> copy(RunData sweep, List<String> slots, Path folder) throws IOException {
        var copied = new TreeSet<Path>();
        for (String slot : slots) {
            Path fetched = Files.createTempDirectory(Files.createDirectories(folder), ".mobula-");
            try {
                fetch(sweep, slot, fetched);
                for (Map.Entry<String, Path> file : LocalFiles.list(fetched).entrySet()) {
                    Path target = folder.resolve(file.getKey());
                    Optional<Path> other = moveKeepingOther(file.getValue(), target);
                    if (!copied.add(target)) other.ifPresent(copied::add);
                }
            } finally {
                LocalFiles.delete(fetched);
            }
        }
        return List.copyOf(copied);
    }

    /** Returns the new name of the file that was in the way. */
    private static Optional<Path> moveKeepingOther(Path file, Path target) throws IOException {
        Files.createDirectories(target.toAbsolutePath().resolveSibling(""));
        Optional<Path> other = Optional.empty();
        if (Files.exists(target) && (Files.isDirectory(target) || Files.mismatch(file, target) >= 0)) {
            int number = 1;
            while (Files.exists(Path.of(target + ".~" + number + "~"))) number++;
            other = Optional.of(Files.move(target, Path.of(target + ".~" + number + "~")));
        }
        Files.move(file, target, StandardCopyOption.REPLACE_EXISTING);
        return other;
    }

    private static void fetch(RunData sweep, String slot, Path folder) throws IOException {
        Value saved = sweep.get(PREFIX + slot, RunData.OneValue.class)
                .orElseThrow(() -> new NoSuchElementException("Sweep " + sweep.id()
                        + " no longer has these files. It has expired, was deleted, or has run again"))
                .value();
        var values = new Values(sweep.storage(), TrialFiles.class.getClassLoader());
        FolderParts.copy(sweep.storage(), (SavedFolder) Objects.requireNonNull(values.load(saved)), folder);
    }
}
