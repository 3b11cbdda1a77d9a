package io.mobula.session.keys;

import io.mobula.api.error.CodedException;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.KeyAdmin.LastError;
import io.mobula.api.spi.PrintableError;
import io.mobula.api.spi.SecretMask;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** The last error of each key of a shard that has recently had one. Thread safety: any thread. */
final class LastErrors {
    private static final int MAX_KEYS = 100;
    private static final int MAX_CHARS = 2_000;

    /** The oldest first. */
    private final LinkedHashMap<String, LastError> byKey = new LinkedHashMap<>();

    /** The error without secrets. A long one keeps both ends, because a Python traceback has its cause in the last line. */
    static String textOf(Throwable error) {
        Throwable safe = PrintableError.of(error);
        boolean isWorded = safe instanceof MobulaException || safe instanceof CodedException;
        String text = SecretMask.ofProcess().apply(isWorded ? String.valueOf(safe.getMessage()) : safe.toString());
        if (text.length() <= MAX_CHARS) return text;
        return text.substring(0, MAX_CHARS / 2) + " … " + text.substring(text.length() - MAX_CHARS / 2);
    }

    void add(String key, Throwable error) {
        var last = new LastError(Instant.ofEpochMilli(System.currentTimeMillis()), textOf(error));
        synchronized (this) {
            byKey.putLast(key, last);
            if (byKey.size() > MAX_KEYS) byKey.pollFirstEntry();
        }
    }

    synchronized void remove(String key) {
        byKey.remove(key);
    }

    synchronized Map<String, LastError> copy() {
        return new HashMap<>(byKey);
    }
}
