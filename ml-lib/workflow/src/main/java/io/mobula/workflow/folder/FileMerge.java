package io.mobula.workflow.folder;

import io.mobula.workflow.FolderFile;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Makes the next output and its ledger from the results of a {@link FilePlan}. Confined to one thread. */
public final class FileMerge {
    private final Index before;
    private final FileLedger ledger;
    private final Edits files = new Edits();
    private final Edits entries = new Edits();
    private final Set<String> dropped = new HashSet<>();
    /** The partition of each path that was added. */
    private final TreeMap<String, String> added = new TreeMap<>();

    private final SortedMap<String, String> failures = new TreeMap<>();
    /** Is read only to describe a conflict. */
    private @Nullable Map<String, String> earlierWriters;

    /** Begins with the earlier output, without the files of the partitions that the plan names. */
    public FileMerge(StoreKeys store, FilePlan plan) throws IOException {
        this.before = Index.read(store, plan.output());
        this.ledger = new FileLedger(Index.read(store, plan.ledger()));
        for (String key : plan.removed()) drop(key);
        for (FilePlan.Part part : plan.parts()) drop(part.key());
    }

    private void drop(String key) throws IOException {
        for (String path : ledger.outputs(key)) {
            dropped.add(path);
            files.removeFile(path);
        }
        FileLedger.forget(entries, key);
    }

    /** Adds the outputs of a partition. It fails instead if another one has written one of these paths. */
    public void add(String key, List<FolderFile> outputs) throws IOException {
        for (FolderFile output : outputs) {
            Optional<String> taken = obstacle(output.path());
            if (taken.isEmpty()) continue;
            fail(
                    key,
                    "it writes out/%s, but %s has written out/%s. Give each its own paths"
                            .formatted(output.path(), writer(taken.get()), taken.get()));
            return;
        }
        for (FolderFile output : outputs) {
            added.put(output.path(), key);
            files.put(output);
            FileLedger.addOutput(entries, key, output);
        }
    }

    public void fail(String key, String why) {
        failures.put(key, why);
    }

    /** The reason for each partition that has failed. */
    public SortedMap<String, String> failures() {
        return failures;
    }

    /** Stores the output, and returns its id. */
    public String saveOutput() throws IOException {
        return files.applyTo(before).id();
    }

    /** Stores the ledger, and returns its id. */
    public String saveLedger() throws IOException {
        if (!failures.isEmpty()) {
            Blobs.Blob empty = Blobs.contents(before.store).write(_ -> {});
            failures.keySet().forEach(key -> FileLedger.addFailure(entries, key, empty));
        }
        return entries.applyTo(ledger.index()).id();
    }

    /** A file at this path, at one of its folders, or within it. */
    private Optional<String> obstacle(String path) throws IOException {
        if (exists(path)) return Optional.of(path);
        for (String folder : FolderPaths.parents(path)) if (exists(folder)) return Optional.of(folder);
        String inner = added.ceilingKey(path + "/");
        if (inner != null && inner.startsWith(path + "/")) return Optional.of(inner);
        return before.files(path + "/", Integer.MAX_VALUE).stream()
                .map(FolderFile::path)
                .filter(old -> !dropped.contains(old))
                .findFirst();
    }

    private boolean exists(String path) throws IOException {
        return added.containsKey(path)
                || (!dropped.contains(path) && before.find(path).isPresent());
    }

    private String writer(String path) throws IOException {
        if (added.containsKey(path)) return added.get(path);
        if (earlierWriters == null) earlierWriters = ledger.writers();
        return earlierWriters.getOrDefault(path, "another file");
    }
}
