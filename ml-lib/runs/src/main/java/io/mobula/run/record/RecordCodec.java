package io.mobula.run.record;

import io.mobula.api.spi.Migration;
import io.mobula.api.spi.UnreadableRecord;
import io.mobula.api.spi.WireReader;
import io.mobula.api.spi.WireType;
import io.mobula.api.spi.WireWriter;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Converts {@link StoredRecord}s to bytes and back. The bytes are {@link #FORMAT}, the number of the record's kind, and
 * its fields as a Protobuf message.
 *
 * <p>Thread safety: any thread.
 */
public final class RecordCodec {
    /** The first byte of every record. */
    public static final byte FORMAT = 3;

    private static final Map<Class<?>, Kind> KINDS = new ConcurrentHashMap<>();

    record Kind(int number, MessageType schema) {
        WireWriter begin() {
            var out = new WireWriter();
            out.varint(FORMAT);
            out.varint(number);
            return out;
        }
    }

    private RecordCodec() {}

    public static byte[] bytes(Object record) {
        Kind kind = kindOf(record.getClass());
        WireWriter out = kind.begin();
        kind.schema.writeFields(record, out);
        return out.toBytes();
    }

    /**
     * Failure: {@link UnreadableRecord}.
     *
     * @param type a stored record, or one variant of it
     */
    public static <T> T read(byte[] bytes, Class<T> type) {

        Kind kind = kindOf(type);
        var in = new WireReader(isCurrent(bytes) ? bytes : migrated(kind, bytes));
        in.skip(WireType.VARINT);
        if (in.varint() != kind.number) throw notOf(type);
        Object record = kind.schema.readFields(in);
        if (!type.isInstance(record)) throw notOf(type);
        return type.cast(record);
    }

    /** The journal is migrated before anybody reads it. Saved values and users' files are never rewritten, so they get here. */
    private static byte[] migrated(Kind kind, byte[] bytes) {
        try {
            return Migration.get().record(kind.number, bytes);
        } catch (IllegalArgumentException unreadable) {
            throw new UnreadableRecord(String.valueOf(unreadable.getMessage()));
        }
    }

    private static UnreadableRecord notOf(Class<?> type) {
        return new UnreadableRecord("it is no known kind of " + type.getSimpleName());
    }

    /** Whether the bytes are in today's format. */
    public static boolean isCurrent(byte[] bytes) {
        return bytes.length > 1 && bytes[0] == FORMAT;
    }

    static Kind kindOf(Class<?> type) {
        Kind known = KINDS.get(type);
        if (known != null) return known;
        Class<?> whole = storedTypeOf(type);
        var kind = new Kind(whole.getAnnotation(StoredRecord.class).value(), (MessageType) Schemas.of(whole));
        KINDS.put(type, kind);
        return kind;
    }

    /** The class itself, or the sealed interface of which it is a variant. */
    private static Class<?> storedTypeOf(Class<?> type) {
        if (type.isAnnotationPresent(StoredRecord.class)) return type;
        for (Class<?> parent : type.getInterfaces()) if (parent.isSealed()) return storedTypeOf(parent);
        throw new IllegalArgumentException(type.getName() + " is no @StoredRecord");
    }
}
