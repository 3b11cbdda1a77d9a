package io.mobula.code;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.StringJoiner;

/**
 * The processes that may have the files of a job's code. Each file comes from the first one that delivers it, because
 * durable code may be spread so that no node has all of it.
 *
 * <p>Thread safety: one thread at a time.
 */
public final class BlobSources {
    private final SequencedMap<String, BlobFetcher> fetchers;

    /** Takes the fetchers by the names that errors use for them, the most promising first. */
    public BlobSources(SequencedMap<String, BlobFetcher> fetchers) {
        this.fetchers = new LinkedHashMap<>(fetchers);
    }

    /** Asks the last successful source first, so that an unreachable one does not delay every file. */
    BlobUse obtain(Manifest.Entry entry, CodeStore store) throws IOException {
        var failures = new StringJoiner("; ");
        IOException last = null;
        for (String name : List.copyOf(fetchers.keySet())) {
            BlobFetcher fetcher = fetchers.get(name);
            try {
                return store.obtain(entry, (blob, into) -> {
                    fetcher.fetch(blob, into);
                    fetchers.putFirst(name, fetcher);
                });
            } catch (IOException e) {
                failures.add(name + ": " + e.getMessage());
                last = e;
            }
        }
        throw new IOException(failures.toString(), last);
    }
}
