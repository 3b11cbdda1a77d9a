package io.mobula.run.record;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PackedNumbersTest {
    @StoredRecord(127)
    @SuppressWarnings("ArrayRecordComponent") // compared by their components
    record Numbers(@Field(1) long[] wholes, @Field(2) double[] reals) {}

    @Test
    void arraysAreWrittenAsProtobufPacksThem() {
        byte[] bytes = RecordCodec.bytes(new Numbers(new long[] {0, 300}, new double[] {1.5}));
        assertEquals(
                "037f" + "0a0300ac02" + "1208000000000000f83f", HexFormat.of().formatHex(bytes));
    }

    @Test
    void arraysOfAnyLengthAreReadAgain() {
        var random = new Random(1);
        for (int length : new int[] {0, 1, 15, 16, 3_000}) {
            var numbers = new Numbers(
                    random.longs(length).toArray(), random.doubles(length).toArray());
            Numbers read = RecordCodec.read(RecordCodec.bytes(numbers), Numbers.class);
            assertArrayEquals(numbers.wholes, read.wholes);
            assertArrayEquals(numbers.reals, read.reals);
        }
    }
}
