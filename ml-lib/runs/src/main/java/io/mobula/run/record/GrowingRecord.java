package io.mobula.run.record;

import io.mobula.api.spi.WireWriter;

/**
 * The bytes of a record that is put together from parts, so that its size is known at every moment. The record has only
 * collections as fields, and each part adds its items to them.
 *
 * <p>Thread safety: one thread at a time.
 */
public final class GrowingRecord<T extends Record> {
    private final WireWriter out;
    private final int fieldsStart;

    /** A part that is encoded already. That is the slow half of the work, and needs no lock of the record. */
    public static final class Part<T extends Record> {
        private final byte[] bytes;

        public Part(T record) {
            bytes = RecordCodec.bytes(record);
        }
    }

    public GrowingRecord(Class<T> type) {
        out = RecordCodec.kindOf(type).begin();
        fieldsStart = out.size();
    }

    public void add(Part<T> part) {
        out.copy(part.bytes, fieldsStart);
    }

    public int sizeBytes() {
        return out.size();
    }

    public byte[] toBytes() {
        return out.toBytes();
    }
}
