package io.mobula.session.statics;

import io.mobula.api.error.CaptureException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import io.mobula.wire.value.Encoded;
import io.mobula.wire.value.RefsPort;
import io.mobula.wire.value.ValueCodec;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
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

    /** Does nothing if this process has had this version or a later one. */
    void take(StaticValue sent) {
        if (isKnown(sent)) return;
        Place place = Place.of(sent.path(), loader).orElse(null);
        if (place == null) return;
        var _ = place.get(); // runs the initialiser, which may wait for other bodies, outside the lock
        Object value = codec.decode(new Encoded(sent.bytes(), List.of()), RefsPort.NONE);
        synchronized (this) {
            if (isKnown(sent)) return;
            if (!isEqual(place.get(), value)) set(place, value);
            newest.put(sent.path(), sent);
        }
    }

    private boolean isKnown(StaticValue sent) {
        StaticValue known = newest.get(sent.path());
        return known != null && known.version() >= sent.version();
    }

    /** An equal object stays, with its identity and its transient fields. */
    private boolean isEqual(@Nullable Object here, @Nullable Object sent) {
        if (here == null || sent == null) return here == null && sent == null;
        try {
            return codec.digest(here, UnaryOperator.identity())
                    .sha256()
                    .equals(codec.digest(sent, UnaryOperator.identity()).sha256());
        } catch (MobulaException incomparable) {
            return false;
        }
    }

    private static void set(Place place, @Nullable Object value) {
        try {
            place.set(value);
        } catch (UnsupportedOperationException | ClassCastException | IllegalArgumentException fixed) {
            throw new CaptureException(
                    ErrorCode.CAPTURE_STATIC_STATE,
                    "The static " + place.title() + " has another value on this node than in the program, and cannot"
                            + " be given the program's: " + fixed + ". Capture a local copy, and use that in the body",
                    fixed);
        }
    }
}
