package io.mobula.run.record;

import io.mobula.api.spi.WireReader;
import io.mobula.api.spi.WireWriter;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;

/** Arrays of numbers as Protobuf's packed fields, which have one tag for all numbers. */
final class PackedNumbers {
    private PackedNumbers() {}

    static void write(long[] numbers, WireWriter out) {
        int start = out.beginMessage();
        for (long number : numbers) out.varint(number);
        out.endMessage(start);
    }

    static void write(double[] numbers, WireWriter out) {
        int start = out.beginMessage();
        for (double number : numbers) out.eightBytes(Double.doubleToRawLongBits(number));
        out.endMessage(start);
    }

    static long[] readLongs(WireReader in) {
        LongStream.Builder numbers = LongStream.builder();
        for (WireReader packed = in.message(); packed.hasMore(); ) numbers.add(packed.varint());
        return numbers.build().toArray();
    }

    static double[] readDoubles(WireReader in) {
        DoubleStream.Builder numbers = DoubleStream.builder();
        for (WireReader packed = in.message(); packed.hasMore(); )
            numbers.add(Double.longBitsToDouble(packed.eightBytes()));
        return numbers.build().toArray();
    }
}
