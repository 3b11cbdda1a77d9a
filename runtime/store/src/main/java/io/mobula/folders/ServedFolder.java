package io.mobula.folders;

import io.mobula.core.id.ProcessId;
import io.mobula.folders.proto.FileEntry;
import io.mobula.folders.proto.FileKind;
import io.mobula.folders.proto.IndexedFile;
import io.mobula.folders.proto.ListPage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A folder of the program, with the order of its changes. It is first read when an executor asks. Thread safety: any thread. */
final class ServedFolder {
    private static final int MAX_PAGE_BYTES = 1 << 20;

    /** Reads the present rules of the folder. */
    interface Rules {
        Selection read() throws IOException;
    }

    /** @param savedIndex keeps the hashes for the next program */
    record Source(Path root, Rules rules, FolderScan.Links links, Path savedIndex) {}

    final FolderIndex index;
    final FolderWatch watch;
    final FileHolders holders;

    private final Source source;

    /** Each path that has ever had an entry, at the position of its last change. Earlier positions are empty. */
    private final List<String> log = new ArrayList<>();

    private final Map<String, Integer> positions = new HashMap<>();
    private boolean isRead;

    ServedFolder(Source source, FolderWatch watch, ProcessId program) {
        this.source = source;
        this.watch = watch;
        index = new FolderIndex(source.root);
        holders = new FileHolders(program);
        watch.suspect("");
    }

    FolderScan scan() throws IOException {
        return new FolderScan(index, source.rules.read(), source.links, watch);
    }

    /** Records the changes that the watch has noted so far. */
    synchronized void refresh() throws IOException {
        Set<String> suspects = watch.take(_ -> true);
        if (suspects.isEmpty()) return;
        FolderIndex hashes = isRead ? index : FolderIndex.read(source.savedIndex);
        try {
            for (IndexedFile file : scan().differences(suspects, hashes)) {
                record(file);
                if (!isRead) hashes.put(file);
            }
        } catch (IOException | RuntimeException failure) {
            suspects.forEach(watch::suspect);
            throw failure;
        }
        if (!isRead && hashes.isWorthSaving()) index.save(source.savedIndex);
        isRead = true;
    }

    synchronized void record(IndexedFile file) {
        FileEntry before = index.entry(file.getEntry().getPath());
        index.put(file);
        if (before.getKind() == FileKind.FILE && index.find(before.getSha256()).isEmpty())
            holders.forget(before.getSha256());
        if (!before.equals(file.getEntry())) announce(before.getPath());
    }

    /** Lists the path in the next page of each executor. */
    synchronized void announce(String path) {
        Integer earlier = positions.put(path, log.size());
        if (earlier != null) log.set(earlier, "");
        log.add(path);
    }

    synchronized ListPage.Builder page(long after) throws IOException {
        refresh();
        ListPage.Builder page = ListPage.newBuilder().setPosition(after);
        int bytes = 0;
        for (int at = Math.clamp(after, 0, log.size()); at < log.size(); at++) {
            if (log.get(at).isEmpty()) continue;
            if (bytes > MAX_PAGE_BYTES) return page.setHasMore(true);
            FileEntry entry = index.entry(log.get(at));
            page.addEntries(entry).setPosition(at + 1L);
            bytes += entry.getSerializedSize();
        }
        return page;
    }
}
