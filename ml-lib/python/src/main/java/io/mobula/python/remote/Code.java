package io.mobula.python.remote;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.spi.Providers;
import io.mobula.python.protocol.HeldObjects;
import io.mobula.python.protocol.Message;
import io.mobula.python.values.Value;
import io.mobula.python.worker.PythonWorker;

/**
 * A pickled function or class. A worker loads each id once.
 *
 * @param value the {@link Pickled} code, or a ref to it
 */
public record Code(long id, Object value) {
    /** Up to this size, sending the bytes with each task costs less than counting a ref. */
    private static final int MAX_INLINE_BYTES = 4 << 10;

    static Code of(long id, Pickled code, Mobula session) {
        return new Code(id, code.bytes().byteSize() <= MAX_INLINE_BYTES ? code : session.put(code));
    }

    /** For code that was read for this one call. */
    Message.Code giveTo(PythonWorker worker) {
        HeldObjects held = worker.peer().held;
        // A small pickle may share its pin with the arguments of its call.
        Message.Code sent = worker.codes()
                .forCall(id, () -> value instanceof Pickled small ? held.giveObjectsOf(small) : held.give(fetch()));
        if (value instanceof ObjectRef<?>) Providers.get().release(value);
        else if (sent.value().isEmpty()) fetch().held().forEach(Providers.get()::release);
        return sent;
    }

    Message.Code lendTo(PythonWorker worker) {
        return worker.codes().forCall(id, () -> Value.of(fetch()));
    }

    Pickled fetch() {
        return (Pickled) (value instanceof ObjectRef<?> ref ? ref.get() : value);
    }
}
