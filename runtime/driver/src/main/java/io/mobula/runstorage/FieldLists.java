package io.mobula.runstorage;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Transaction;
import io.mobula.system.LazyLogger;
import io.mobula.wire.value.FieldList;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Keeps the names of the fields of saved classes in the journal, so that a process without those classes can show their
 * values. Each version of a class has one small stream, which is never deleted. Thread safety: any thread.
 */
final class FieldLists {
    private static final String PREFIX = "fields/";
    private static final int MOST_CACHED = 10_000;
    private static final Logger LOG = LazyLogger.of(FieldLists.class);

    private final Supplier<Journal> journal;
    private final Set<String> written = ConcurrentHashMap.newKeySet();
    private final Map<String, String> found = new ConcurrentHashMap<>();

    FieldLists(Supplier<Journal> journal) {
        this.journal = journal;
    }

    /** Writes a list once in each process, without waiting. If that fails, the next value of the class tries again. */
    void write(FieldList list) {
        if (!written.add(list.key())) return;
        String stream = PREFIX + list.key();
        var change = new Transaction()
                .expect(stream, Journal.ABSENT)
                .setHeader(stream, list.fields().getBytes(UTF_8));
        try {
            var _ = journal.get().write(change).whenComplete((_, failure) -> {
                if (failure != null) written.remove(list.key());
            });
        } catch (RuntimeException refused) {
            LOG.debug("Could not record the fields of {}", list.key(), refused);
        }
    }

    Optional<String> find(String key) {
        if (found.containsKey(key)) return Optional.ofNullable(found.get(key));
        Optional<String> fields = journal.get().find(PREFIX + key).map(stream -> new String(stream.header(), UTF_8));
        if (found.size() >= MOST_CACHED) found.clear();
        fields.ifPresent(text -> found.put(key, text));
        return fields;
    }
}
