package io.mobula.workflow.folder;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.run.log.Digests;
import io.mobula.workflow.FolderDifference;
import io.mobula.workflow.FolderFile;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The pages of one snapshot, in the order of their paths. Its hash is the id of the snapshot. Immutable. */
public final class Index {
    private static final String FORMAT = "mobula folder 1\n";

    /** The empty snapshot needs nothing in the store. */
    public static final String EMPTY_ID = Digests.hex(Digests.sha256(FORMAT.getBytes(UTF_8)));

    final StoreKeys store;
    final List<Page> pages;

    Index(StoreKeys store, List<Page> pages) {
        this.store = store;
        this.pages = pages;
    }

    public static Index read(StoreKeys store, String id) throws IOException {
        if (id.equals(EMPTY_ID)) return new Index(store, List.of());
        var text = new String(Blobs.indexes(store).read(id, title(id), InputStream::readAllBytes), UTF_8);
        if (!text.startsWith(FORMAT)) throw new IOException(title(id) + " has an unknown format");
        return new Index(store, text.lines().skip(1).map(Page::ofLine).toList());
    }

    static String title(String id) {
        return "Snapshot " + id.substring(0, 12);
    }

    /** Stores the index, and returns its id. */
    String write() throws IOException {
        byte[] text = text();
        return Blobs.indexes(store).write(out -> out.write(text)).sha256();
    }

    public String id() {
        return Digests.hex(Digests.sha256(text()));
    }

    private byte[] text() {
        return pages.stream()
                .map(Page::toLine)
                .collect(Collectors.joining("", FORMAT, ""))
                .getBytes(UTF_8);
    }

    public long fileCount() {
        return pages.stream().mapToLong(Page::files).sum();
    }

    public long sizeBytes() {
        return pages.stream().mapToLong(Page::fileBytes).sum();
    }

    public Optional<FolderFile> find(String path) throws IOException {
        return files(path, 1).stream().filter(file -> file.path().equals(path)).findFirst();
    }

    /** The first files whose paths begin with the prefix. */
    public List<FolderFile> files(String prefix, int limit) throws IOException {
        var found = new ArrayList<FolderFile>();
        for (Page page : from(pages, Page::lastPath, prefix))
            for (FolderFile file : from(page.read(store), FolderFile::path, prefix)) {
                if (!file.path().startsWith(prefix)) return found;
                found.add(file);
                if (found.size() == limit) return found;
            }
        return found;
    }

    /** The items of a sorted list whose keys are not before the given one. */
    private static <T> List<T> from(List<T> items, Function<T, String> key, String first) {
        int low = 0;
        for (int high = items.size(); low < high; ) {
            int middle = (low + high) >>> 1;
            if (key.apply(items.get(middle)).compareTo(first) < 0) low = middle + 1;
            else high = middle;
        }
        return items.subList(low, items.size());
    }

    /** Reads only the pages that the two do not share. */
    public List<FolderDifference> diff(Index newer) throws IOException {
        var found = new TreeMap<String, FolderDifference>();
        for (FolderFile file : filesOutside(newer))
            found.put(file.path(), new FolderDifference(file.path(), Optional.of(file), Optional.empty()));
        for (FolderFile file : newer.filesOutside(this)) {
            Optional<FolderFile> before =
                    Optional.ofNullable(found.remove(file.path())).flatMap(FolderDifference::before);
            if (!before.equals(Optional.of(file)))
                found.put(file.path(), new FolderDifference(file.path(), before, Optional.of(file)));
        }
        return List.copyOf(found.values());
    }

    private List<FolderFile> filesOutside(Index other) throws IOException {
        var shared = new HashSet<>(other.pages);
        var files = new ArrayList<FolderFile>();
        for (Page page : pages) if (!shared.contains(page)) files.addAll(page.read(store));
        return Collections.unmodifiableList(files);
    }

    /** Whether the store has every file, with its size. Throws if a page is missing. */
    public boolean isComplete() throws IOException {
        Blobs contents = Blobs.contents(store);
        var isComplete = new AtomicBoolean(true);
        for (Page page : pages) {
            if (store.size(contents.key(page.sha256())).isEmpty()) return false;
            Parallel.forEach(page.read(store), "Checked", file -> {
                if (!contents.has(new Blobs.Blob(file.sha256(), file.sizeBytes()))) isComplete.set(false);
            });
            if (!isComplete.get()) return false;
        }
        return true;
    }
}
