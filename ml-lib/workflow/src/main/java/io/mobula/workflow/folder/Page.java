package io.mobula.workflow.folder;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.workflow.FolderFile;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * A run of the sorted files of a snapshot, as its index names it. The contents have one line for each file: hash, size and
 * path, with tabs between them.
 *
 * @param fileBytes the size of the files that it lists
 */
record Page(String sha256, int files, long fileBytes, String lastPath) {
    private static final int CACHED_PAGES = 64;

    /** The pages that were read last, by their locations. */
    private static final Map<String, List<FolderFile>> CACHE =
            Collections.synchronizedMap(new LinkedHashMap<>(CACHED_PAGES, 0.75f, true) {
                @Override
                protected boolean removeEldestEntry(Map.Entry<String, List<FolderFile>> eldest) {
                    return size() > CACHED_PAGES;
                }
            });

    /**
     * Whether a page ends with this path, as it does for one path in 256. The rule looks at the path alone, so equal
     * folders have equal pages, and a change touches only its own page.
     */
    static boolean endsWith(String path) {
        var checksum = new CRC32C();
        checksum.update(path.getBytes(UTF_8));
        return ((checksum.getValue() + 1) * 0x9E3779B97F4A7C15L) >>> 56 == 0;
    }

    static Page write(StoreKeys store, List<FolderFile> files) throws IOException {
        var text = new StringBuilder();
        for (FolderFile file : files) text.append(file.sha256() + "\t" + file.sizeBytes() + "\t" + file.path() + "\n");
        Blobs.Blob blob =
                Blobs.contents(store).write(out -> out.write(text.toString().getBytes(UTF_8)));
        long bytes = files.stream().mapToLong(FolderFile::sizeBytes).sum();
        return new Page(blob.sha256(), files.size(), bytes, files.getLast().path());
    }

    List<FolderFile> read(StoreKeys store) throws IOException {
        Blobs contents = Blobs.contents(store);
        String location = contents.location(sha256);
        List<FolderFile> cached = CACHE.get(location);
        if (cached != null) return cached;
        List<FolderFile> read = new String(contents.read(sha256, "A list of files", InputStream::readAllBytes), UTF_8)
                .lines()
                .map(line -> line.split("\t", 3))
                .map(fields -> new FolderFile(fields[2], fields[0], Long.parseLong(fields[1])))
                .toList();
        CACHE.put(location, read);
        return read;
    }

    String toLine() {
        return sha256 + "\t" + files + "\t" + fileBytes + "\t" + lastPath + "\n";
    }

    static Page ofLine(String line) {
        String[] fields = line.split("\t", 4);
        return new Page(fields[0], Integer.parseInt(fields[1]), Long.parseLong(fields[2]), fields[3]);
    }
}
