package io.mobula.workflow.folder;

import io.mobula.workflow.FolderFile;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Records which partition of the input has written each file of an output, and which partitions have failed. It is a
 * snapshot with the paths {@code made/KEY/OUTPUT} and {@code failed/KEY}, so a change costs as little as one of a folder.
 */
record FileLedger(Index index) {
    private static final String MADE = "made/";
    private static final String FAILED = "failed/";

    /** The paths that a partition has written. */
    List<String> outputs(String key) throws IOException {
        String prefix = made(key);
        return index.files(prefix, Integer.MAX_VALUE).stream()
                .map(entry -> entry.path().substring(prefix.length()))
                .toList();
    }

    List<String> failed() throws IOException {
        return index.files(FAILED, Integer.MAX_VALUE).stream()
                .map(entry -> decode(entry.path().substring(FAILED.length())))
                .toList();
    }

    /** The partition of each output. Reads the whole ledger. */
    Map<String, String> writers() throws IOException {
        var writers = new HashMap<String, String>();
        for (FolderFile entry : index.files(MADE, Integer.MAX_VALUE)) {
            String[] parts = entry.path().split("/", 3);
            writers.put(parts[2], decode(parts[1]));
        }
        return writers;
    }

    static void forget(Edits edits, String key) {
        edits.removeFolder(made(key));
        edits.removeFile(FAILED + encode(key));
    }

    static void addOutput(Edits edits, String key, FolderFile output) {
        edits.put(new FolderFile(made(key) + output.path(), output.sha256(), output.sizeBytes()));
    }

    /** @param contents any that are stored */
    static void addFailure(Edits edits, String key, Blobs.Blob contents) {
        edits.put(new FolderFile(FAILED + encode(key), contents.sha256(), contents.sizeBytes()));
    }

    private static String made(String key) {
        return MADE + encode(key) + "/";
    }

    private static String encode(String key) {
        return key.replace("%", "%25").replace("/", "%2F");
    }

    private static String decode(String name) {
        return name.replace("%2F", "/").replace("%25", "%");
    }
}
