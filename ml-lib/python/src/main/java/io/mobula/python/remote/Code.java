package io.mobula.python.remote;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;

/**
 * A pickled function or class. A worker loads each id once.
 *
 * @param value the {@link Pickled} code, or a ref to it
 */
record Code(long id, Object value) {
    /** Up to this size, sending the bytes with each task costs less than counting a ref. */
    private static final int MAX_INLINE_BYTES = 4 << 10;

    static Code of(long id, Pickled code, Mobula session) {
        return new Code(id, code.bytes().byteSize() <= MAX_INLINE_BYTES ? code : session.put(code));
    }

    Pickled fetch() {
        return (Pickled) (value instanceof ObjectRef<?> ref ? ref.get() : value);
    }
}
