package io.mobula.session.statics;

import io.mobula.api.error.CaptureException;
import io.mobula.api.error.ErrorCode;
import io.mobula.session.CellRef;
import io.mobula.wire.value.Encoded;
import io.mobula.wire.value.RefsPort;
import io.mobula.wire.value.ValueCodec;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Gives the statics of a job's process the values that have come from the program. Thread safety: any thread. */
final class ReceivedStatics {
    private final ClassLoader loader;
    private final ValueCodec codec;
    private final Map<String, StaticValue> newest = new ConcurrentHashMap<>();

    ReceivedStatics(ClassLoader loader, ValueCodec codec) {
        this.loader = loader;
        this.codec = codec;
    }

    Collection<StaticValue> all() {
        return newest.values();
    }

    boolean has(String path) {
        return newest.containsKey(path);
    }

    /** Does nothing if this process has had this version or a later one. */
    void take(StaticValue sent, SentStatics.Store store) {
        if (isKnown(sent)) return;
        Place place = Place.of(sent.path(), loader).orElse(null);
        if (place == null) return;
        // Initialisers and refs may wait for other bodies, so they come before the lock.
        var _ = place.get();
        Object value = sent.value() instanceof byte[] bytes
                ? codec.decode(new Encoded(bytes, List.of()), RefsPort.NONE)
                : ((CellRef<?>) sent.value()).await();
        synchronized (this) {
            if (isKnown(sent)) return;
            if (sent.value() instanceof CellRef<?> large) {
                if (!hasChecksum(place.get(), sent.checksum())) set(place, large.get());
                newest.put(
                        sent.path(), new StaticValue(sent.path(), sent.version(), sent.checksum(), store.hold(large)));
            } else {
                set(place, value);
                newest.put(sent.path(), sent);
            }
        }
    }

    private boolean isKnown(StaticValue sent) {
        StaticValue known = newest.get(sent.path());
        return known != null && known.version() >= sent.version();
    }

    private boolean hasChecksum(@Nullable Object value, long checksum) {
        try {
            return codec.layOut(value, RefsPort.NONE).checksum() == checksum;
        } catch (RuntimeException incomparable) {
            return false;
        }
    }

    /** An equal object stays, with its identity and its transient fields. */
    @SuppressWarnings("ReferenceEquality") // compares by identity
    private void set(Place place, @Nullable Object sent) {
        try {
            Object value = sent != null && LibraryCopy.is(sent)
                    ? new LibraryCopy(loader, codec).fromSent(sent, place.get())
                    : sent;
            if (value == place.get() || Contents.areEqual(place.get(), value, codec)) return;
            if (place.isFinal()) Contents.replace(place.get(), value, codec);
            else place.assign(value);
        } catch (UnsupportedOperationException | ClassCastException | IllegalArgumentException fixed) {
            throw new CaptureException(
                    ErrorCode.CAPTURE_STATIC_STATE,
                    "The static " + place.title() + " has another value on this node than in the program, and cannot"
                            + " be given the program's: " + fixed + ". Capture a local copy, and use that in the body",
                    fixed);
        }
    }
}
