package io.mobula.python.remote;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.ObjectStream;
import io.mobula.api.spi.SharedMemory;
import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * The objects that one Python process holds, such as refs, handles and places of the store. Python gives positive numbers
 * to what it orders, so that it need not wait. Objects that Java sends have negative ones.
 *
 * <p>Thread safety: any thread.
 */
final class HeldObjects {
    /** A smaller value is copied faster than it is lent. */
    private static final int MIN_LENT_BYTES = 1 << 18;

    private final Map<Long, Object> objects = new ConcurrentHashMap<>();

    /**
     * The ordered objects that nothing but submitted calls has used. Such a ref is released when Python drops it, so a
     * chain of calls frees each value right after its last reader. Other refs wait for the {@link Collector}.
     */
    private final Set<Long> unshared = ConcurrentHashMap.newKeySet();

    private final AtomicLong lastNumber = new AtomicLong();
    private final SharedMemory store;

    HeldObjects(SharedMemory store) {
        this.store = store;
    }

    /** If the object cannot be made, each use of its numbers throws the failure. */
    void make(List<Long> numbers, Supplier<List<?>> maker) {
        try {
            List<?> made = maker.get();
            for (int i = 0; i < numbers.size(); i++) objects.put(numbers.get(i), made.get(i));
            unshared.addAll(numbers);
        } catch (RuntimeException failure) {
            numbers.forEach(number -> objects.put(number, failure));
        }
    }

    long add(Object object) {
        long number = lastNumber.decrementAndGet();
        objects.put(number, object);
        return number;
    }

    /** The object, or the exception that stands in its place. */
    Object peek(long number) {
        unshared.remove(number);
        return Objects.requireNonNull(objects.get(number));
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // the message's kind decides the type
    <T> T read(Message message) {
        Object found = peek(message.number());
        if (found instanceof RuntimeException failure) throw failure;
        return (T) found;
    }

    /** Reads a ref for a call that is submitted before the next message. That call holds the ref until it ends. */
    Object readArgument(Message message) {
        Object found = Objects.requireNonNull(objects.get(message.number()));
        if (found instanceof RuntimeException failure) throw failure;
        return found;
    }

    void drop(long number) {
        Object dropped = objects.remove(number);
        if (unshared.remove(number) && dropped instanceof ObjectRef<?> ref) ref.release();
        else if (dropped instanceof ObjectStream<?> stream) stream.close();
        else if (dropped instanceof SharedMemory.OpenObject object) object.close();
        Collector.soon();
    }

    void dropAll() {
        objects.keySet().forEach(this::drop);
    }

    Pickled readValue(Message message) {
        List<Object> inside = message.list(() -> read(message));
        return new Pickled(
                inside,
                message.flag()
                        ? this.<MemorySegment>read(message)
                        : message.blob().asReadOnly());
    }

    void writeValue(Pickled value, Message message) {
        message.add(value.held().size());
        value.held().forEach(inside -> message.add(add(inside)));
        if (value.bytes().byteSize() < MIN_LENT_BYTES) message.add(false).add(value.bytes());
        else if (!lend(value.bytes(), value.bytes(), message)) message.add(value.bytes());
    }

    /** Writes a place that Python can fill, if the store has one. */
    void writeRoom(long sizeBytes, Message message) {
        Collector.beforeReserving(sizeBytes);
        store.reserve(sizeBytes).ifPresentOrElse(place -> lend(place, place, message), () -> message.add(false));
    }

    /** Like {@link #writeRoom}, but the place lies within a new object. */
    void writeOpenObject(long sizeBytes, Mobula session, Message message) {
        Collector.beforeReserving(sizeBytes);
        Optional<SharedMemory.OpenObject> object =
                store.reserveObject(session, Pickled.withoutRefs(MemorySegment.NULL), sizeBytes);
        if (object.isEmpty()) message.add(false);
        else if (!lend(object.get().place(), object.get(), message))
            object.get().close();
    }

    /** @param owner keeps the place while Python holds it */
    @CanIgnoreReturnValue
    private boolean lend(MemorySegment bytes, Object owner, Message message) {
        Optional<SharedMemory.Place> place = store.placeOf(bytes);
        message.add(place.isPresent());
        place.ifPresent(
                at -> message.add(add(owner)).add(at.file()).add(at.offset()).add(bytes.byteSize()));
        return place.isPresent();
    }
}
