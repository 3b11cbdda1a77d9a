package io.mobula.journal;

import io.mobula.api.spi.SavedValue;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Gatherers;

/**
 * A node's questions about the files that streams keep (JRN-10). It remembers the answers, so that the journal sends
 * them again only after a change. A question never creates a journal.
 *
 * <p>Failure: the result is empty if a request was not answered in time.
 *
 * <p>Thread safety: one thread at a time.
 */
public final class KeptFiles {

    private final LeaderConnection connection;
    private final Duration limit;

    /** The node's share, as the journal has last sent it. */
    private Set<SavedValue.File> listed = Set.of();

    /** The node's other copies that streams keep, by hash. Right as long as the journal has {@link #releaseStamp}. */
    private final Map<String, SavedValue.File> otherCopies = new HashMap<>();

    private long releaseStamp;

    KeptFiles(LeaderConnection connection, Duration limit) {
        this.connection = connection;
        this.limit = limit;
    }

    /** The kept files that the node must store, and those among its copies, which are given by their hashes. */
    public Optional<Set<SavedValue.File>> concerning(String node, Set<String> copies) {
        try {
            var files = new HashSet<>(share(node));
            var others = new HashSet<>(copies);
            for (SavedValue.File file : files) others.remove(file.sha256());
            files.addAll(keptAmong(others));
            return Optional.of(files);
        } catch (CompletionException noAnswer) {
            return Optional.empty();
        }
    }

    private Set<SavedValue.File> share(String node) {
        long fingerprint = StreamIndex.fingerprint(listed.stream());
        var files = new ArrayList<SavedValue.File>();
        while (true) {
            SavedValue.File after = files.isEmpty() ? Protocol.BEFORE_ALL_FILES : files.getLast();
            ByteBuffer in = ask(Protocol.KEPT_SHARE, out -> {
                out.putText(node);
                out.putLong(fingerprint);
                out.putFile(after);
            });
            boolean unchanged = in.get() != 0;
            if (unchanged) return listed;
            if (files.addAll(Encoder.getList(in, Encoder::getFile))) continue;
            listed = Set.copyOf(files);
            return listed;
        }
    }

    /** Only answers that keep a file are remembered, so a copy is deleted only after a new answer. */
    private Collection<SavedValue.File> keptAmong(Set<String> copies) {
        otherCopies.keySet().retainAll(copies);
        if (copies.isEmpty()) return List.of();
        long stamp = askAbout(List.of());
        if (stamp != releaseStamp) otherCopies.clear();
        releaseStamp = stamp;
        List<String> unknown = copies.stream()
                .filter(sha256 -> !otherCopies.containsKey(sha256))
                .toList();
        unknown.stream().gather(Gatherers.windowFixed(StreamIndex.PAGE_ITEMS)).forEach(this::askAbout);
        return otherCopies.values();
    }

    /** Remembers which of these copies are kept, and returns the journal's release stamp. */
    private long askAbout(List<String> copies) {
        ByteBuffer in = ask(Protocol.KEPT_AMONG, out -> out.putList(copies, out::putText));
        for (SavedValue.File file : Encoder.getList(in, Encoder::getFile)) otherCopies.put(file.sha256(), file);
        return in.getLong();
    }

    private ByteBuffer ask(int kind, Consumer<Encoder> body) {
        return connection
                .ask(kind, body)
                .orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
