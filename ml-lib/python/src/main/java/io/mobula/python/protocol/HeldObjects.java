package io.mobula.python.protocol;

import io.mobula.api.ActorHandle;
import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.ObjectRef;
import io.mobula.api.ObjectStream;
import io.mobula.api.spi.Providers;
import io.mobula.api.spi.SharedMemory;
import io.mobula.python.remote.Code;
import io.mobula.python.remote.Pickled;
import io.mobula.python.values.Held;
import io.mobula.python.values.Value;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The objects that one Python process holds, such as refs, handles and places of the store. Python gives positive numbers
 * to what it orders, so that it need not wait. Objects that Java sends have negative ones.
 *
 * <p>An object that is <em>given</em> to Python has no other user, and is released as soon as Python drops it. Any other
 * is only lent, and waits for the garbage collector like all objects of Java.
 *
 * <p>Thread safety: any thread.
 */
public final class HeldObjects {

    private final Map<Long, Object> objects = new ConcurrentHashMap<>();

    /** The users of each given object: Python, and the results that are on their way. Guarded by itself. */
    private final IdentityHashMap<Object, Integer> users = new IdentityHashMap<>();

    private final AtomicLong lastNumber = new AtomicLong();
    private volatile SharedMemory store = SharedMemory.NONE;

    public SharedMemory store() {
        return store;
    }

    public void use(SharedMemory memory) {
        store = memory;
    }

    /** If the objects cannot be made, each use of their numbers throws the failure. */
    void make(Message.Order order, Connection.Requests maker) {
        try {
            List<?> made = maker.carryOut(order);
            for (int i = 0; i < made.size(); i++)
                objects.put(order.results().get(i), give(made.get(i)).object());
        } catch (RuntimeException failure) {
            for (long number : order.results()) objects.put(number, failure);
        } finally {
            order.arguments().blobs().forEach(store::release);
        }
    }

    /** Call it once for each time that the object is sent. */
    @CanIgnoreReturnValue
    public Held give(Object object) {
        synchronized (users) {
            users.merge(object, 1, Integer::sum);
        }
        return new Held(object);
    }

    /** For a value that was read for Python alone. */
    public Value give(Pickled value) {
        if (value.bytes().isNative()) give(value.bytes());
        return giveObjectsOf(value);
    }

    /** Only lends the bytes. */
    public Value giveObjectsOf(Pickled value) {
        for (Object inside : value.held()) give(inside);
        return Value.of(value);
    }

    public List<Value> giveAll(List<Pickled> read) {
        var values = new ArrayList<Value>(read.size());
        for (Pickled value : read) values.add(give(value));
        return values;
    }

    long add(Object object) {
        long number = lastNumber.decrementAndGet();
        objects.put(number, object);
        return number;
    }

    Object get(long number) {
        return Objects.requireNonNull(objects.get(number));
    }

    /** The receiver of the message now decides when the place ends. */
    MemorySegment takeFilled(long number) {
        Object place = get(number);
        synchronized (users) {
            users.remove(place);
        }
        return (MemorySegment) place;
    }

    /** Keeps the objects in a result, although Python may drop them with its next message. */
    void retain(Value result) {
        synchronized (users) {
            for (Object inside : result.held()) users.computeIfPresent(inside, (_, count) -> count + 1);
        }
    }

    /** Ends {@link #retain}, and frees the places that Python has filled. */
    void releaseResult(Value result) {
        result.held().forEach(this::release);
        result.blobs().forEach(store::release);
    }

    void drop(long number) {
        Object dropped = objects.remove(number);
        if (dropped != null) release(dropped);
    }

    /** Only after the end of the process, which may otherwise still read its places. */
    public void dropAll() {
        objects.keySet().forEach(this::drop);
    }

    /** Ends one use of an object. Does nothing unless it was given. */
    void release(Object object) {
        synchronized (users) {
            Integer count = users.remove(object);
            if (count == null) return;
            if (count > 1) {
                users.put(object, count - 1);
                return;
            }
        }
        end(object);
    }

    /** Releases a value that was read for Python, and is not sent after all. */
    public void discard(Pickled value) {
        value.held().forEach(this::end);
        end(value.bytes());
    }

    private void end(Object object) {
        if (object instanceof ObjectRef<?> || object instanceof ActorHandle<?>)
            Providers.get().release(object);
        else if (object instanceof MemorySegment place) store.release(place);
        else if (object instanceof ObjectStream<?> stream) stream.close();
        else if (object instanceof SharedMemory.OpenObject unsealed) unsealed.close();
        else if (object instanceof Code code && code.value() instanceof ObjectRef<?> stored) end(stored);
    }
}
