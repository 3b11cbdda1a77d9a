package io.mobula.folders;

import io.mobula.code.BlobFetcher;
import io.mobula.folders.proto.FileEntry;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The place from which a copy gets the changes of a folder. One thread at a time may use it. */
interface FolderSource {
    /** @param entries those that have changed since the last listing */
    record Listing(List<FileEntry> entries, long version) {}

    Listing list() throws IOException;

    /**
     * The places to try for each file, by its hash. A file is left out while another copy is fetching it.
     *
     * @param isLarge whether the files are a part of a transfer that other copies should share
     */
    Map<String, List<BlobFetcher>> locate(List<FileEntry> files, boolean isLarge) throws IOException;

    /** Notes that the copy can now give this file to others. */
    default void received(FileEntry file) {}

    /** Call it at the end of each transfer. */
    default void finish() throws IOException {}

    /** Any thread may call it. */
    default void reportProgress(long receivedBytes, long totalBytes) throws IOException {}
}
