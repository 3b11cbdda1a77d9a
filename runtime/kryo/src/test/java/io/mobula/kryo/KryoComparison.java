package io.mobula.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import com.esotericsoftware.kryo.util.DefaultInstantiatorStrategy;
import io.mobula.wire.value.Encoded;
import io.mobula.wire.value.RefsPort;
import io.mobula.wire.value.ValueCodec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.objenesis.strategy.StdInstantiatorStrategy;

/**
 * Compares Mobula's codec with Kryo on ordinary values, for ADR 6. After {@code ./mobula install}:
 *
 * <pre>./mvnw -pl runtime/kryo test-compile exec:java -Dexec.classpathScope=test -Dexec.mainClass=io.mobula.kryo.KryoComparison</pre>
 */
final class KryoComparison {
    private static final int ROUNDS = 121;
    private static final long ROUND_NANOS = 10_000_000;

    private record Point(int x, String name, double y) {}

    private record Order(long id, List<Point> points, Map<String, Integer> counts) {}

    @SuppressWarnings("UnusedVariable") // the codecs read its fields
    private static final class Node {
        final int value;
        final @Nullable Node left;
        final @Nullable Node right;
        final double[] weights = new double[4];

        Node(int depth) {
            value = depth;
            left = depth == 0 ? null : new Node(depth - 1);
            right = depth == 0 ? null : new Node(depth - 1);
        }
    }

    private interface Codec {
        byte[] write(Object value);

        @Nullable
        Object read(byte[] bytes);
    }

    private static final class Mobula implements Codec {
        private final ValueCodec codec = new ValueCodec(KryoComparison.class.getClassLoader());

        @Override
        public byte[] write(Object value) {
            return codec.encode(value, RefsPort.NONE).bytes();
        }

        @Override
        public @Nullable Object read(byte[] bytes) {
            return codec.decode(new Encoded(bytes, List.of()), RefsPort.NONE);
        }
    }

    /** With what Mobula promises: classes need not be registered, and an object that is there twice stays one. */
    private static final class ByKryo implements Codec {
        private final Kryo kryo = new Kryo();
        private final Output output = new Output(1 << 16, -1);

        ByKryo() {
            kryo.setReferences(true);
            kryo.setRegistrationRequired(false);
            kryo.setInstantiatorStrategy(new DefaultInstantiatorStrategy(new StdInstantiatorStrategy()));
        }

        @Override
        public byte[] write(Object value) {
            output.reset();
            kryo.writeClassAndObject(output, value);
            return output.toBytes();
        }

        @Override
        public Object read(byte[] bytes) {
            return kryo.readClassAndObject(new Input(bytes));
        }
    }

    private KryoComparison() {}

    private static Map<String, Object> values() {
        var values = new LinkedHashMap<String, Object>();
        values.put("a record", new Point(1, "p", 2));
        values.put(
                "1,000 records with lists and maps of records",
                IntStream.range(0, 1000)
                        .mapToObj(i -> new Order(
                                i,
                                new ArrayList<>(List.of(new Point(i, "p" + i, 1), new Point(2, "q", i))),
                                new HashMap<>(Map.of("a", i, "b", 2))))
                        .collect(Collectors.toCollection(ArrayList::new)));
        values.put(
                "a map of 10,000 numbers",
                new HashMap<>(IntStream.range(0, 10_000).boxed().collect(Collectors.toMap(i -> "key" + i, i -> i))));
        values.put("a tree of 1,023 objects with arrays", new Node(9));
        values.put("double[100_000]", new Random(1).doubles(100_000).toArray());
        return values;
    }

    /** The time of one call in microseconds. */
    private static double micros(Runnable call) {
        long start = System.nanoTime();
        long now = start;
        int calls = 0;
        for (; now - start < ROUND_NANOS; now = System.nanoTime()) {
            call.run();
            calls++;
        }
        return (now - start) / 1e3 / calls;
    }

    private static double median(double[] times) {
        return Arrays.stream(times).sorted().toArray()[times.length / 2];
    }

    static void main() {
        List<Codec> codecs = List.of(new Mobula(), new ByKryo());
        System.out.println("| value | bytes | µs to write | µs to read |");
        values().forEach((name, value) -> {
            // The turns alternate, so a change in the machine's speed hits both.
            double[][] writes = new double[codecs.size()][ROUNDS];
            double[][] reads = new double[codecs.size()][ROUNDS];
            for (int round = 0; round < ROUNDS; round++) {
                for (int i = 0; i < codecs.size(); i++) {
                    Codec codec = codecs.get(i);
                    byte[] bytes = codec.write(value);
                    writes[i][round] = micros(() -> codec.write(value));
                    reads[i][round] = micros(() -> codec.read(bytes));
                }
            }
            System.out.printf(
                    "| %s | %,d / %,d | %.2f / %.2f | %.2f / %.2f |%n",
                    name,
                    codecs.get(0).write(value).length,
                    codecs.get(1).write(value).length,
                    median(writes[0]),
                    median(writes[1]),
                    median(reads[0]),
                    median(reads[1]));
        });
    }
}
