package io.mobula.run.cache;

import io.mobula.run.log.HashInput;
import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/**
 * Digests the saved values of one run. It remembers the large ones, which all items of a map may capture. Thread safety:
 * any thread.
 */
public final class ArgumentDigests {
    /** A larger value is not loaded, because the heap of the decider may be small. */
    public static final long MAX_LOADED_BYTES = 64 << 20;

    private static final int MAX_KNOWN = 64;

    private record Known(String digest, Contents contents) {}

    private final Map<Value, Known> known = new ConcurrentHashMap<>();

    /** Adds the contents of the value, and returns its digest. */
    String add(Value value, Values values, Contents contents) {
        Known found = value.saved().files().isEmpty() && !value.isList() ? digest(value, values) : large(value, values);
        contents.addAll(found.contents);
        return found.digest;
    }

    /** Loads one value at a time. */
    private synchronized Known large(Value value, Values values) {
        Known found = known.get(value);
        if (found != null) return found;
        found = digest(value, values);
        if (known.size() >= MAX_KNOWN) known.clear();
        known.put(value, found);
        return found;
    }

    private static Known digest(Value value, Values values) {
        var contents = new Contents();
        var digest = new HashInput();
        if (value.isList()) {
            for (Value item : values.items(value)) {
                Known part = digest(item, values);
                digest.text(part.digest);
                contents.addAll(part.contents);
            }
        } else if (value.sizeBytes() > MAX_LOADED_BYTES) {
            digest.value(value);
            contents.isPartial = true;
        } else {
            return new Known(contents.add(values.load(value), values, UnaryOperator.identity()), contents);
        }
        return new Known(digest.sha256(), contents);
    }
}
