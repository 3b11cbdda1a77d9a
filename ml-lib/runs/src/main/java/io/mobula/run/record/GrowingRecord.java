package io.mobula.run.record;

/**
 * The bytes of a record that is put together from parts, so that its size is known at every moment. The record has only
 * collections as fields, and each part adds its items to them.
 *
 * <p>Thread safety: one thread at a time.
 */
public final class GrowingRecord<T extends Record> {
    private final RecordCodec.Kind kind;
    private final WireWriter out;

    public GrowingRecord(Class<T> type) {
        kind = RecordCodec.kindOf(type);
        out = kind.begin();
    }

    public void add(T part) {
        int before = out.size();
        try {
            kind.schema().writeFields(part, out);
        } catch (RuntimeException | Error failure) {
            out.dropFrom(before);
            throw failure;
        }
    }

    public int sizeBytes() {
        return out.size();
    }

    public byte[] toBytes() {
        return out.toBytes();
    }
}
