package io.mobula.workflow.folder;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.mobula.run.record.RecordJournal;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;

/**
 * The hashes that occur anywhere in some bytes. Versions, pins, runs and caches all have the ids of their snapshots as
 * plain text, so a search need not know their formats. It may find too many.
 */
final class NamedHashes {
    private static final int HASH_DIGITS = 64;
    /** Only the beginning of a hash is kept, to save memory. */
    private static final int KEPT_DIGITS = 16;

    private final Set<Long> beginnings = new HashSet<>();

    void addAll(RecordJournal journal) {
        journal.forEach("", stream -> {
            addAll(stream.header());
            if (stream.records() > 0) journal.readBytes(stream.name(), 0, this::addAll);
        });
    }

    /** Each position counts, because the bytes beside a hash may look like digits. */
    void addAll(byte[] bytes) {
        for (int i = 0, digits = 0; i < bytes.length; i++) {
            digits = HexFormat.isHexDigit(bytes[i]) ? digits + 1 : 0;
            if (digits >= HASH_DIGITS)
                beginnings.add(beginning(new String(bytes, i + 1 - HASH_DIGITS, KEPT_DIGITS, ISO_8859_1)));
        }
    }

    void add(String hash) {
        beginnings.add(beginning(hash));
    }

    boolean contains(String hash) {
        return beginnings.contains(beginning(hash));
    }

    private static long beginning(String hash) {
        return HexFormat.fromHexDigitsToLong(hash, 0, KEPT_DIGITS);
    }
}
