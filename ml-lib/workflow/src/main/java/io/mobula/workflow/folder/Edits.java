package io.mobula.workflow.folder;

import io.mobula.workflow.FolderFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Files to put into a snapshot and to remove from it. The files are in the store already, so the edits can be applied
 * again, to the snapshot of a writer that was faster.
 *
 * <p>Thread safety: any thread.
 */
public final class Edits {
    /** Sorts after every path, because no path is this long. */
    private static final String END = "\uffff".repeat(5_000);

    private final TreeMap<String, FolderFile> puts = new TreeMap<>();
    /** Paths of files, and the prefixes of folders, which are empty or end with a slash. Puts come after these. */
    private final TreeSet<String> removed = new TreeSet<>();

    public synchronized void put(FolderFile file) {
        puts.put(file.path(), file);
    }

    public synchronized void removeFile(String path) {
        puts.remove(path);
        removed.add(path);
    }

    /** @param prefix see {@link FolderPaths#prefix} */
    public synchronized void removeFolder(String prefix) {
        puts.subMap(prefix, prefix + END).clear();
        removed.add(prefix);
    }

    /** Stores the changed snapshot, and returns it. Reads and writes only the pages that the edits touch. */
    public synchronized Index applyTo(Index base) throws IOException {
        var next = new Rewrite(base.store);
        String after = "";
        for (int i = 0; i < base.pages.size(); i++) {
            Page page = base.pages.get(i);
            String upTo = i == base.pages.size() - 1 ? END : page.lastPath();
            NavigableMap<String, FolderFile> own = puts.subMap(after, false, upTo, true);
            if (next.open.isEmpty() && own.isEmpty() && !removesWithin(after, upTo)) next.pages.add(page);
            else next.merge(page.read(base.store), own);
            after = upTo;
        }
        if (base.pages.isEmpty()) next.merge(List.of(), puts);
        next.endPage();
        var index = new Index(base.store, next.pages);
        checkNoFileIsFolder(index, next.added);
        String id = index.write();
        checkStored(base, id, next);
        return index;
    }

    private boolean removesWithin(String after, String upTo) {
        return isRemoved(after) || !removed.subSet(after, false, upTo, true).isEmpty();
    }

    private boolean isRemoved(String path) {
        if (removed.isEmpty()) return false;
        return removed.contains("")
                || removed.contains(path)
                || FolderPaths.parents(path).stream().anyMatch(folder -> removed.contains(folder + "/"));
    }

    private static void checkNoFileIsFolder(Index index, List<FolderFile> added) throws IOException {
        var folders = new HashSet<String>();
        for (FolderFile file : added) {
            for (String folder : FolderPaths.parents(file.path()))
                if (folders.add(folder) && index.find(folder).isPresent())
                    throw FolderPaths.refusal(file.path(), "'" + folder + "' is a file. Remove that first");
            if (!index.files(file.path() + "/", 1).isEmpty())
                throw FolderPaths.refusal(file.path(), "it is a folder. Remove that first");
        }
    }

    private static void checkStored(Index base, String id, Rewrite next) throws IOException {
        Blobs contents = Blobs.contents(base.store);
        Blobs indexes = Blobs.indexes(base.store);
        Optional<RuntimeException> missing = Optional.empty();
        for (String index : List.of(base.id(), id))
            if (!index.equals(Index.EMPTY_ID)
                    && base.store.size(indexes.key(index)).isEmpty())
                missing = Optional.of(indexes.missing(index, Index.title(index)));
        if (missing.isPresent()) throw missing.get();
        Parallel.forEach(next.written, "Checked", page -> {
            if (base.store.size(contents.key(page.sha256())).isEmpty())
                throw contents.missing(page.sha256(), "A list of files");
        });
        Parallel.forEach(next.added, "Checked", file -> {
            if (!contents.has(new Blobs.Blob(file.sha256(), file.sizeBytes())))
                throw contents.missing(file.sha256(), "File " + file.path());
        });
    }

    /** The pages of the next snapshot so far. */
    private final class Rewrite {
        private final StoreKeys store;
        private final List<Page> pages = new ArrayList<>();
        private final List<Page> written = new ArrayList<>();
        private final List<FolderFile> added = new ArrayList<>();
        /** The files of a page that has not ended yet. */
        private final List<FolderFile> open = new ArrayList<>();

        Rewrite(StoreKeys store) {
            this.store = store;
        }

        void merge(List<FolderFile> old, NavigableMap<String, FolderFile> own) throws IOException {
            var files = new TreeMap<>(own);
            for (FolderFile file : old) if (!isRemoved(file.path())) files.putIfAbsent(file.path(), file);
            var unchanged = new HashSet<>(old);
            for (FolderFile file : files.values()) {
                if (!unchanged.contains(file)) added.add(file);
                open.add(file);
                if (Page.endsWith(file.path())) endPage();
            }
        }

        void endPage() throws IOException {
            if (open.isEmpty()) return;
            written.add(Page.write(store, open));
            pages.add(written.getLast());
            open.clear();
        }
    }
}
