package io.mobula.train.checkpoint;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.train.checkpoint.CheckpointException.Reason;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StandardFormatTest {
    private static final CheckpointFormat FORMAT = CheckpointFormat.standard();

    private enum Activation {
        RELU,
        TANH {
            @Override
            public String toString() {
                return "tanh";
            }
        }
    }

    private sealed interface Optimizer {}

    private record Sgd(double momentum) implements Optimizer {}

    private record Layer(
            String name,
            int width,
            Activation activation,
            @Nullable String note) {}

    private record Model(
            List<Layer> layers,
            Optimizer optimizer,
            Map<String, Long> counts,
            Set<Integer> seeds,
            Optional<Character> mark,
            boolean frozen,
            byte b,
            short s,
            float f) {}

    @SuppressWarnings("ArrayRecordComponent") // Compared by its arrays.
    private record Arrays8(
            boolean[] z,
            byte[] b,
            short[] s,
            char[] c,
            int[] i,
            long[] l,
            float[] f,
            double[] d,
            float[][] matrix,
            Layer[] layers,
            Object[] any) {}

    private static final class Net implements Serializable {
        private static final long serialVersionUID = 1L;

        private final float[] weights = {1, 2, 3};
        private final Layer2 layer = new Layer2(7);
    }

    private record Layer2(int width) implements Serializable {}

    private static final class Plain {
        private final int x = 1;
    }

    private record Holder(Object held) {}

    private record Before(int width) {}

    /**
     * A later version of {@link Before}. Both names have the same length, so one can replace the other in stored bytes.
     */
    record Afters(int width, String note) {
        Afters(int width) {
            this(width, "none yet");
        }
    }

    private record Checked(int width) {
        private Checked {
            if (width < 0) throw new IllegalArgumentException("width is negative");
        }
    }

    @Test
    void recordsComeBackEqual() {
        var counts = new LinkedHashMap<String, Long>();
        counts.put("z", 1L);
        counts.put("a", 2L);
        var model = new Model(
                List.of(new Layer("ü", 3, Activation.TANH, null), new Layer("", -1, Activation.RELU, "n")),
                new Sgd(0.9),
                counts,
                Set.of(5, 6),
                Optional.of('x'),
                true,
                (byte) -1,
                (short) 300,
                -0.0f);
        Model read = FORMAT.read(Model.class, FORMAT.write(model));
        assertEquals(model, read);
        assertEquals(List.of("z", "a"), List.copyOf(read.counts().keySet()));
    }

    @Test
    void aBufferComesBackAlthoughItsBytesAreAligned() {
        ByteBuffer buffer = ByteBuffer.wrap(new byte[] {1, 2, 3});
        CheckpointFormat format = CheckpointFormat.standard();
        assertEquals(buffer, format.read(ByteBuffer.class, format.write(buffer)));
    }

    @Test
    void arraysComeBackToTheBit() {
        var random = new Random(1);
        var floats = new float[100_000];
        for (int i = 0; i < floats.length; i++) floats[i] = Float.intBitsToFloat(random.nextInt());
        var longs = random.longs(20_001).toArray();
        var value = new Arrays8(
                new boolean[] {true, false},
                new byte[] {1, -2},
                new short[] {3, -4},
                new char[] {'a', '\uffff'},
                new int[] {Integer.MIN_VALUE},
                longs,
                floats,
                new double[] {Double.NaN, -0.0},
                new float[][] {{1}, {}, {2, 3}},
                new Layer[] {new Layer("x", 1, Activation.RELU, null)},
                new Object[] {1, "two", null});
        Arrays8 read = FORMAT.read(Arrays8.class, FORMAT.write(value));
        assertArrayEquals(bits(floats), bits(read.f()));
        assertArrayEquals(longs, read.l());
        assertArrayEquals(value.z(), read.z());
        assertArrayEquals(value.b(), read.b());
        assertArrayEquals(value.s(), read.s());
        assertArrayEquals(value.c(), read.c());
        assertArrayEquals(value.i(), read.i());
        assertArrayEquals(value.d(), read.d());
        assertTrue(Arrays.deepEquals(value.matrix(), read.matrix()));
        assertArrayEquals(value.layers(), read.layers());
        assertArrayEquals(value.any(), read.any());
    }

    /** Existing files contain these bytes, so any change needs a new format. */
    @Test
    void arraysAreStoredAsTheseBytes() {
        Object[] arrays = {
            new boolean[] {true, false},
            new byte[] {1, -2},
            new short[] {3, -4},
            new char[] {'a'},
            new int[] {1, -2},
            new long[] {5},
            new float[] {1},
            new double[] {-2}
        };
        assertEquals(
                "f50185" + "0010" + "6a6176612e6c616e672e4f626a656374" + "08"
                        + "87020100" + "860201fe" + "88020300fcff" + "89016100" + "8a0201000000feffffff"
                        + "8b010500000000000000" + "8c010000803f" + "8d0100000000000000c0",
                HexFormat.of().formatHex(FORMAT.write(arrays)));
    }

    private static int[] bits(float[] values) {
        var bits = new int[values.length];
        for (int i = 0; i < bits.length; i++) bits[i] = Float.floatToRawIntBits(values[i]);
        return bits;
    }

    @Test
    void otherSerializableClassesComeBack() {
        Net read = FORMAT.read(Net.class, FORMAT.write(new Net()));
        assertArrayEquals(new float[] {1, 2, 3}, read.weights);
        assertEquals(7, read.layer.width());
    }

    @Test
    void collectionsOfTheProgramsClassesComeBack() {
        List<Layer> layers = List.of(new Layer("first", 3, Activation.RELU, null));
        assertEquals(layers, FORMAT.read(List.class, FORMAT.write(layers)));
        Object net =
                FORMAT.read(Map.class, FORMAT.write(Map.of("net", new Net()))).get("net");
        assertEquals(7, assertInstanceOf(Net.class, net).layer.width());
    }

    @SuppressWarnings("ArrayRecordComponent") // Compared by its elements.
    private record Declared(
            ArrayList<String> list,
            CopyOnWriteArrayList<String> copied,
            HashMap<String, Layer> hashed,
            LinkedHashMap<String, Integer> ordered,
            TreeMap<String, Integer> sorted,
            HashSet<Integer> set,
            TreeSet<Integer> sortedSet,
            EnumMap<Activation, Layer> byEnum,
            EnumMap<Activation, Layer> noneByEnum,
            EnumSet<Activation> enums,
            ConcurrentMap<String, Integer> concurrent,
            SortedMap<Integer, Integer> view,
            ArrayList<String>[] array) {}

    @Test
    void collectionsComeBackAsTheClassesThatRecordsDeclare() {
        Map<String, Integer> numbers = Map.of("a", 1, "b", 2, "c", 3);
        var descending = new TreeMap<String, Integer>(Comparator.reverseOrder());
        descending.putAll(numbers);
        var layer = new Layer("x", 1, Activation.RELU, null);
        @SuppressWarnings({"unchecked", "rawtypes"})
        ArrayList<String>[] array = new ArrayList[] {new ArrayList<>(List.of("in an array"))};
        var value = new Declared(
                new ArrayList<>(List.of("a", "b")),
                new CopyOnWriteArrayList<>(List.of("c")),
                new HashMap<>(Map.of("x", layer)),
                new LinkedHashMap<>(numbers),
                descending,
                new HashSet<>(Set.of(3, 4)),
                new TreeSet<>(Set.of(5, 6)),
                new EnumMap<>(Map.of(Activation.TANH, layer)),
                new EnumMap<>(Activation.class),
                EnumSet.of(Activation.TANH),
                new ConcurrentHashMap<>(numbers),
                new TreeMap<>(Map.of(1, 1, 2, 2, 3, 3)).headMap(3),
                array);
        Declared read = FORMAT.read(Declared.class, FORMAT.write(value));
        assertArrayEquals(array, read.array());
        assertEquals(
                value,
                new Declared(
                        read.list(),
                        read.copied(),
                        read.hashed(),
                        read.ordered(),
                        read.sorted(),
                        read.set(),
                        read.sortedSet(),
                        read.byEnum(),
                        read.noneByEnum(),
                        read.enums(),
                        read.concurrent(),
                        read.view(),
                        array));
        assertEquals(
                List.copyOf(value.ordered().keySet()),
                List.copyOf(read.ordered().keySet()));
        assertEquals("c", read.sorted().firstKey());
        read.noneByEnum().put(Activation.RELU, layer);
    }

    /** A loop that adds to its list does so after a restart, too. */
    @Test
    void collectionsCanBeChangedAfterwards() {
        for (List<Integer> list : List.of(new ArrayList<>(List.of(1)), Arrays.asList(1), List.of(1))) {
            @SuppressWarnings("unchecked")
            List<Integer> read = FORMAT.read(List.class, FORMAT.write(list));
            read.add(2);
            assertEquals(List.of(1, 2), read);
        }
        assertEquals(Map.of(), FORMAT.read(HashMap.class, FORMAT.write(new HashMap<>())));
    }

    /** The only JDK classes that are read are those of {@code java.base}. */
    @Test
    void aClassThatCannotBeReadIsRefusedWhenWriting() throws Exception {
        Object level = Class.forName("java.util.logging.Level").getField("INFO").get(null);
        CheckpointException refused = assertThrows(CheckpointException.class, () -> FORMAT.write(new Holder(level)));
        assertEquals(Reason.NOT_WRITABLE, refused.reason());
        assertTrue(refused.getMessage().contains("a java.util.logging.Level in it"), refused.getMessage());
    }

    @Test
    void aValueThatCannotBeEncodedIsRefusedWithItsPath() {
        CheckpointException refused =
                assertThrows(CheckpointException.class, () -> FORMAT.write(new Holder(Thread.currentThread())));
        assertEquals(Reason.NOT_WRITABLE, refused.reason());
        assertTrue(refused.getMessage().contains("Holder.held"), refused.getMessage());
    }

    @Test
    void aPlainClassNeedNotBeSerializable() {
        assertEquals(1, FORMAT.read(Plain.class, FORMAT.write(new Plain())).x);
    }

    @Test
    void anArrayThatOccursTwiceIsLoadedAsTwo() {
        var zeros = new float[1];
        float[][] read = FORMAT.read(float[][].class, FORMAT.write(new float[][] {zeros, zeros}));
        read[0][0] = 1;
        assertArrayEquals(zeros, read[1]);
    }

    record Narrow(int width, String name) {}

    record Turned(String name, long width) {}

    @Test
    void componentsMayChangeTheirOrderAndBecomeWider() {
        byte[] renamed = new String(FORMAT.write(new Narrow(3, "n")), StandardCharsets.ISO_8859_1)
                .replace("$Narrow", "$Turned")
                .getBytes(StandardCharsets.ISO_8859_1);
        assertEquals(new Turned("n", 3), FORMAT.read(Turned.class, renamed));
    }

    @Test
    void aCycleIsRefused() {
        var array = new Object[1];
        array[0] = array;
        assertTrue(assertThrows(CheckpointException.class, () -> FORMAT.write(array))
                .getMessage()
                .contains("cycle"));
    }

    @Test
    void anotherClassIsNamed() {
        CheckpointException refused =
                assertThrows(CheckpointException.class, () -> FORMAT.read(Model.class, FORMAT.write(new Sgd(1))));
        assertEquals(Reason.NOT_READABLE, refused.reason());
        assertTrue(refused.getMessage().contains("Sgd, not a "), refused.getMessage());
    }

    @Test
    void aComponentThatWasAddedSinceIsNamed() {
        byte[] bytes = FORMAT.write(new Before(3));
        byte[] renamed = new String(bytes, StandardCharsets.ISO_8859_1)
                .replace("width", "depth")
                .getBytes(StandardCharsets.ISO_8859_1);
        CheckpointException refused = assertThrows(CheckpointException.class, () -> FORMAT.read(Before.class, renamed));
        assertTrue(
                refused.getMessage().contains("before") && refused.getMessage().contains("had a component width"),
                refused.getMessage());
    }

    @Test
    void aRecordThatGotMoreComponentsOpensEarlierValues() {
        byte[] bytes = FORMAT.write(new Before(3));
        byte[] renamed = new String(bytes, StandardCharsets.ISO_8859_1)
                .replace("$Before", "$Afters")
                .getBytes(StandardCharsets.ISO_8859_1);
        assertEquals(new Afters(3, "none yet"), FORMAT.read(Afters.class, renamed));
    }

    @Test
    void aConstructorThatRefusesIsQuoted() {
        byte[] bytes = FORMAT.write(new Checked(3));
        bytes[bytes.length - 1] = (byte) 0xff;
        CheckpointException refused = assertThrows(CheckpointException.class, () -> FORMAT.read(Checked.class, bytes));
        assertTrue(refused.getMessage().contains("width is negative"), refused.getMessage());
    }

    @Test
    void randomDamageCausesNoExceptionButCheckpointException() {
        byte[] bytes = FORMAT.write(new Holder(
                List.of(new Sgd(0.5), "text", new float[] {1, 2}, Map.of(1, 2), new TreeMap<>(Map.of(3, 4)))));
        var random = new Random(7);
        int refused = 0;
        for (int i = 0; i < 20_000; i++) {
            byte[] damaged = random.nextBoolean() ? bytes.clone() : Arrays.copyOf(bytes, random.nextInt(bytes.length));
            if (damaged.length > 0) damaged[random.nextInt(damaged.length)] ^= (byte) (1 << random.nextInt(8));
            try {
                FORMAT.read(Holder.class, damaged);
            } catch (CheckpointException e) {
                refused++;
                assertEquals(Reason.NOT_READABLE, e.reason());
            }
        }
        assertTrue(refused > 10_000, refused + " refused");
    }
}
