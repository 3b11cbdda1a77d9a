package io.mobula.run.earlier;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.run.record.RecordCodec;
import java.util.HexFormat;

/** Compares records with the bytes that earlier releases have written for them. Spaces in the digits do not count. */
public final class EarlierBytes {
    private EarlierBytes() {}

    public static byte[] of(String hex) {
        return HexFormat.of().parseHex(hex.replace(" ", ""));
    }

    /** These bytes are read as the record, and so are today's bytes for it. */
    public static void assertReads(String hex, Object record) {
        assertEquals(record, RecordCodec.read(of(hex), record.getClass()));
        assertEquals(record, RecordCodec.read(RecordCodec.bytes(record), record.getClass()));
    }
}
