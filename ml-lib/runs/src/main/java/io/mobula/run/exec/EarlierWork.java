package io.mobula.run.exec;

import io.mobula.run.log.HashInput;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.StepReads;
import io.mobula.run.log.Value;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Digests of the tasks that came before a position in a run. A task may pass data on in a file or a table, so the key of
 * a cached task has the work that it has waited for (ADR 53). A replay computes the digests again, and never checks them.
 *
 * <p>Each digest is a sum, so the order in which parallel steps end does not count. The sum of no work is 0.
 *
 * <p>Thread safety: any thread.
 */
public final class EarlierWork {
    /** The work that this scope, or one around it, has waited for before it began. */
    private long awaited;
    /** The work of all tasks within this scope. A node of a graph adds the work of its dependencies. */
    private long all;
    /** The work of the tasks within this scope that return nothing. Plain code can only wait for such a task. */
    private long withoutResult;

    EarlierWork() {}

    /** The part of a cache key. Empty if no work counts, so that the key stays as it is. */
    synchronized Optional<String> inCacheKey() {
        long sum = awaited + withoutResult;
        return sum == 0 ? Optional.empty() : Optional.of(Long.toHexString(sum));
    }

    /** The work of an inner scope that begins now. */
    synchronized EarlierWork fork() {
        var inner = new EarlierWork();
        inner.awaited = awaited + withoutResult;
        return inner;
    }

    /** Adds the work of a {@link #fork} that has ended. */
    public void add(EarlierWork inner) {
        add(inner, 0);
    }

    /** @param position of the item or the round, because a later one may overwrite the data of an earlier one */
    synchronized void add(EarlierWork inner, long position) {
        long odd = 2 * position + 1;
        all += inner.all * odd;
        withoutResult += inner.withoutResult * odd;
    }

    /** Passes the work of an ended node on to the steps that wait for this node. */
    public synchronized void dependOn(EarlierWork node) {
        // Without a new hash, each diamond in a graph would double the sum, and so lose one bit.
        if (node.all != 0) all += shorten(new HashInput().text(Long.toHexString(node.all)));
    }

    /** Adds the work of an ended scope to the keys of the cached tasks in this scope. */
    public synchronized void waitFor(EarlierWork earlier) {
        awaited += earlier.all;
    }

    /** Adds work that equals no other, so that the cached tasks which wait for it run again. */
    synchronized void addUnknown() {
        long unique = ThreadLocalRandom.current().nextLong();
        all += unique;
        withoutResult += unique;
    }

    /** Adds the task that has ended in this scope. It counts by its recorded code, even if the run has newer code now. */
    synchronized void addTask(Scope scope, StepHistory ended) {
        // Files count without their paths, because a temporary one has another path in each run.
        List<StepReads.Read> inputs = TaskReads.of(ended).orElse(StepReads.NONE).inputs();
        List<String> files = inputs.stream()
                .map(read -> read.kind() == StepReads.Kind.PACKAGE ? read.path() : read.digest())
                .toList();
        RunEvent.Step task = ended.began().step();
        Optional<Value> result = ended.hasSucceeded() ? Optional.of(Scope.result(ended)) : Optional.empty();
        boolean isKnown = task.arguments().isPresent()
                && inputs.stream().noneMatch(StepReads.Read::isEdited)
                && (!files.isEmpty() || scope.options.files().isEmpty());
        List<String> keys = scope.options.cache().map(TaskOptions.Caching::keys).orElse(List.of());
        var facts = new HashInput()
                .text(StepDifference.code(task))
                .text(StepDifference.values(task).toString())
                .list(files, HashInput::text)
                .list(keys, HashInput::text)
                .map(versions(scope, StepPaths.label(scope.path()) + TaskAssets.READ), HashInput::text)
                .optional(inCacheKey(), HashInput::text)
                .optional(result, HashInput::value);
        long digest = isKnown ? shorten(facts) : ThreadLocalRandom.current().nextLong();
        all += digest;
        if (result.filter(Value.NOTHING::equals).isPresent()) withoutResult += digest;
    }

    /**
     * Lets the versions that the node at this path has made stand for all its work, as in the fingerprint of an asset.
     * They are also known if a slice leaves the node out. They are not known for a single item of a map.
     */
    public synchronized void replaceByVersions(Scope scope, String path) {
        Map<String, String> made = versions(scope, path + TaskAssets.MADE);
        if (!made.isEmpty() && !made.containsValue("")) all = shorten(new HashInput().map(made, HashInput::text));
    }

    private static Map<String, String> versions(Scope scope, String entry) {
        return new TreeMap<>(scope.run.assets.versions(entry));
    }

    private static long shorten(HashInput facts) {
        return HexFormat.fromHexDigitsToLong(facts.sha256(), 0, 2 * Long.BYTES);
    }
}
