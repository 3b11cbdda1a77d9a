package io.mobula.workflow.folder;

import io.mobula.workflow.FolderFile;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Finds the input files from which the files of one output were made. */
public final class FileSources {
    private final Index input;
    private final Map<String, String> writers;

    /** Reads the whole ledger. */
    public FileSources(StoreKeys store, FileState state) throws IOException {
        this.input = Index.read(store, state.input());
        this.writers = new FileLedger(Index.read(store, state.ledger())).writers();
    }

    public List<FolderFile> of(String outputPath) throws IOException {
        String key = writers.get(outputPath);
        return key == null ? List.of() : FilePlan.files(input, key);
    }
}
