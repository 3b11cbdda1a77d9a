package io.mobula.run.reads;

import io.mobula.api.spi.RunStorage;
import io.mobula.run.log.RunData;
import io.mobula.run.log.StepReads.Kind;
import io.mobula.run.log.StepReads.Read;
import io.mobula.run.log.ValueText;
import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The files in the fingerprint of one start of a sweep or a training run: those that its program has captured, and those
 * that its trials or ranks were seen to use (ADR 106).
 *
 * @param ignoredPaths the hashes of the captured paths that never count, because the work may write them. They were missing
 *     or empty at a start, or changed while it ran without being read. Such a text may also be a secret
 * @param confirmed the inputs that a whole task has left unchanged. A later change is an edit, even while tasks run
 * @param unconfirmed the other inputs. They are dropped if a task sees them change
 * @param outputs the paths that tasks have written. They do not become inputs in this start
 */
@StoredRecord(103)
public record WorkFiles(
        @Field(1) List<CapturedPath> captured,
        @Field(2) List<String> ignoredPaths,
        @Field(3) List<Read> confirmed,
        @Field(4) List<Read> unconfirmed,
        @Field(5) List<String> outputs)
        implements RunData.Item {

    public static final WorkFiles NONE = new WorkFiles(List.of(), List.of(), List.of(), List.of(), List.of());

    private static final int MAX_OUTPUTS = 200;
    /** The record must fit into a transaction. */
    private static final int MAX_CHARS_OF_INPUTS = 100_000;

    /**
     * The captured paths as they are now.
     *
     * @param inValues those of them that the values name, and not only the code
     */
    public static WorkFiles capturing(Collection<Path> paths, Predicate<Path> inValues, RunStorage storage) {
        var captured = new ArrayList<CapturedPath>();
        var ignoredPaths = new ArrayList<String>();
        for (Path path : paths)
            CapturedPath.at(path, inValues.test(path), storage)
                    .ifPresentOrElse(captured::add, () -> ignoredPaths.add(hash(path.toString())));
        return new WorkFiles(captured, ignoredPaths, List.of(), List.of(), List.of());
    }

    private static String hash(String path) {
        return ValueText.hash(path);
    }

    public boolean ignores(String path) {
        return ignoredPaths.contains(hash(path));
    }

    /** These files, where the captured paths with these hashes never count. */
    public WorkFiles ignoring(Collection<String> hashes) {
        var ignored = new LinkedHashSet<>(ignoredPaths);
        var counted = new ArrayList<CapturedPath>();
        for (CapturedPath one : captured)
            if (hashes.contains(hash(one.read().path())))
                ignored.add(hash(one.read().path()));
            else counted.add(one);
        return new WorkFiles(counted, List.copyOf(ignored), confirmed, unconfirmed, outputs);
    }

    /**
     * These files for a start after another. An unchanged folder keeps its types, so that a report beside the data never counts.
     *
     * @param isSameWork whether the code and the values are equal, so that the earlier inputs are inputs again
     * @param endMillis the last time at which the earlier start may have written a file
     */
    public WorkFiles after(WorkFiles earlier, boolean isSameWork, ReadCheck check, long endMillis) {
        // A path in the code is captured once it exists, also if the work has created it.
        Stream<String> created = earlier.outputs.stream()
                .filter(path -> isSameWork
                        && earlier.captured.stream()
                                .noneMatch(old -> old.read().path().equals(path)))
                .map(WorkFiles::hash);
        WorkFiles counted =
                ignoring(Stream.concat(earlier.ignoredPaths.stream(), created).toList());
        var aligned = new LinkedHashMap<String, CapturedPath>();
        counted.captured.forEach(now -> aligned.put(hash(now.read().path()), now));
        var ignored = new ArrayList<>(counted.ignoredPaths);
        for (CapturedPath old : earlier.captured) {
            String hash = hash(old.read().path());
            // A path that is missing on this machine counts again when it is back.
            if (ignored.remove(hash)
                    || (aligned.containsKey(hash) && change(old.read(), check).isEmpty())) aligned.put(hash, old);
            else if (old.isOutput(endMillis, earlier.outputs)) {
                aligned.remove(hash);
                ignored.add(hash);
            }
        }
        WorkFiles seen = isSameWork ? earlier : NONE;
        return new WorkFiles(
                List.copyOf(aligned.values()),
                ignored,
                seen.confirmed.stream().map(check::observe).toList(),
                seen.unconfirmed.stream().map(check::observe).toList(),
                List.of());
    }

    /** These files with those that a task has seen. The first digest of an input stays. */
    public WorkFiles and(SeenFiles seen) {
        List<String> written = seen.reads().reads().stream()
                .filter(read -> read.kind() == Kind.WRITTEN)
                .map(Read::path)
                .toList();
        Set<String> allOutputs = new LinkedHashSet<>(outputs);
        allOutputs.addAll(written);
        Map<Read, Read> sure = byPlace(confirmed);
        Map<Read, Read> open = byPlace(unconfirmed);
        int chars = Stream.concat(confirmed.stream(), unconfirmed.stream())
                .mapToInt(read -> read.path().length())
                .sum();
        for (Read input : seen.reads().inputs()) {
            // The program has its own working folder.
            var read = new Read(input.kind(), input.path(), input.digest(), 0, input.types(), "");
            Read place = read.withDigest("");
            if (read.digest().isEmpty() || sure.containsKey(place) || isOutput(read, allOutputs)) continue;
            if (ignores(read.path())) continue;
            if (!open.containsKey(place) && chars < MAX_CHARS_OF_INPUTS) {
                open.put(place, read);
                chars += read.path().length();
            }
            if (seen.isFinal() && open.containsKey(place)) sure.put(place, open.remove(place));
        }
        open.values().removeIf(read -> isOutput(read, written));
        return new WorkFiles(
                captured.stream()
                        .map(one -> Optional.ofNullable(
                                        seen.captured().get(one.read().path()))
                                .map(one::watched)
                                .orElse(one))
                        .toList(),
                ignoredPaths,
                List.copyOf(sure.values()),
                List.copyOf(open.values()),
                allOutputs.stream().limit(MAX_OUTPUTS).toList());
    }

    private static Map<Read, Read> byPlace(List<Read> reads) {
        var all = new LinkedHashMap<Read, Read>();
        reads.forEach(read -> all.put(read.withDigest(""), read));
        return all;
    }

    private static boolean isOutput(Read read, Collection<String> written) {
        if (read.types().isEmpty()) return written.contains(read.path());
        return written.stream()
                .map(Path::of)
                .anyMatch(path -> path.startsWith(read.path()) && read.types().contains(FileTree.type(path)));
    }

    /**
     * One phrase for each input that differs now. A missing file is no change, because it may lie on another machine.
     *
     * @param present the files of the present start, {@link #after} the last one
     */
    public List<String> changes(ReadCheck check, WorkFiles present) {
        List<Read> ofProgram = captured.stream()
                .filter(one -> !present.ignores(one.read().path())
                        && change(one.read(), check).isPresent())
                .map(CapturedPath::read)
                .toList();
        return Stream.of(ofProgram, confirmed, unconfirmed)
                .flatMap(List::stream)
                .filter(read -> ofProgram.stream()
                        .noneMatch(outer ->
                                !outer.equals(read) && Path.of(read.path()).startsWith(outer.path())))
                .flatMap(read -> change(read, check).stream())
                .distinct()
                .toList();
    }

    private static Optional<String> change(Read read, ReadCheck check) {
        var here = new Read(read.kind(), read.path(), read.digest(), 0, read.types(), "");
        return ReadCheck.phrase(read, check.observe(here).digest());
    }
}
