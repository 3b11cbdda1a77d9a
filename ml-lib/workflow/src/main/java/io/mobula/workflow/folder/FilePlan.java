package io.mobula.workflow.folder;

import io.mobula.workflow.FolderDifference;
import io.mobula.workflow.FolderFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The partitions of a folder that a step must process. Runs store it.
 *
 * @param output the id of the snapshot that the results change
 * @param ledger the id of its {@link FileLedger}
 * @param removed the partitions that have no files any more
 */
public record FilePlan(String output, String ledger, List<Part> parts, List<String> removed) {
    /** One partition with its files. */
    public record Part(String key, List<FolderFile> files) {}

    /** Plans all partitions. */
    public static FilePlan all(Index input, FileGlob glob) throws IOException {
        return of(Index.EMPTY_ID, new FileState("", Index.EMPTY_ID, Index.EMPTY_ID, "", ""), input, glob);
    }

    /** Plans the partitions that have changed since an output was made, and those that have failed then. */
    public static FilePlan of(String output, FileState before, Index input, FileGlob glob) throws IOException {
        SortedSet<String> keys = changed(Index.read(input.store, before.input()), input, glob);
        keys.addAll(before.failed(input.store));
        var parts = new ArrayList<Part>();
        var removed = new ArrayList<String>();
        for (String key : keys) {
            // A folder may have taken the place of a file, and a glob with ** gives its files keys of their own.
            List<FolderFile> files = files(input, key).stream()
                    .filter(file -> glob.key(file.path()).equals(Optional.of(key)))
                    .toList();
            if (files.isEmpty()) removed.add(key);
            else parts.add(new Part(key, files));
        }
        return new FilePlan(output, before.ledger(), parts, removed);
    }

    /** The keys of the partitions with an added, changed or removed file. */
    public static SortedSet<String> changed(Index before, Index now, FileGlob glob) throws IOException {
        var keys = new TreeSet<String>();
        for (FolderDifference file : before.diff(now)) glob.key(file.path()).ifPresent(keys::add);
        return keys;
    }

    /** The file with this key, or all files in that folder. */
    static List<FolderFile> files(Index input, String key) throws IOException {
        if (key.equals(FileGlob.ALL)) return input.files("", Integer.MAX_VALUE);
        Optional<FolderFile> file = input.find(key);
        return file.isPresent() ? List.of(file.get()) : input.files(key + "/", Integer.MAX_VALUE);
    }
}
