package io.mobula.wire.value;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ValueException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.CharBuffer;
import java.nio.DoubleBuffer;
import java.nio.FloatBuffer;
import java.nio.IntBuffer;
import java.nio.LongBuffer;
import java.nio.ShortBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Large buffers and segments are written with one copy, and read without a copy if they are read-only. */
class InPlaceTest {
    private static final int MIB = 1 << 20;
    private static final int ELEMENTS = 5_000;

    private final ValueCodec codec = new ValueCodec(InPlaceTest.class.getClassLoader());
    private final Isolation isolation = new Isolation(InPlaceTest.class.getClassLoader());

    private Object stored(Object value) {
        return codec.decode(TestMemory.offHeap(codec.layOut(value, RefsPort.NONE)), RefsPort.NONE);
    }

    private Object sent(Object value) {
        return codec.decode(codec.encode(value, RefsPort.NONE), RefsPort.NONE);
    }

    static Stream<Buffer> large() {
        return Stream.of(
                ByteBuffer.allocate(ELEMENTS).put(7, (byte) 1),
                ByteBuffer.allocateDirect(ELEMENTS).put(7, (byte) 1).order(ByteOrder.LITTLE_ENDIAN),
                ShortBuffer.allocate(ELEMENTS).put(7, (short) 1),
                CharBuffer.allocate(ELEMENTS).put(7, 'x'),
                IntBuffer.allocate(ELEMENTS).put(7, 1),
                LongBuffer.allocate(ELEMENTS).put(7, 1),
                FloatBuffer.allocate(ELEMENTS).put(7, 1),
                DoubleBuffer.allocate(ELEMENTS).put(7, 1),
                ByteBuffer.allocateDirect(8 * ELEMENTS)
                        .order(ByteOrder.nativeOrder())
                        .asDoubleBuffer()
                        .put(7, 1),
                ByteBuffer.allocate(8 * ELEMENTS)
                        .order(ByteOrder.BIG_ENDIAN)
                        .asDoubleBuffer()
                        .put(7, 1));
    }

    private static Buffer readOnly(Buffer buffer) {
        return switch (buffer) {
            case ByteBuffer b -> b.asReadOnlyBuffer().order(b.order());
            case ShortBuffer b -> b.asReadOnlyBuffer();
            case CharBuffer b -> b.asReadOnlyBuffer();
            case IntBuffer b -> b.asReadOnlyBuffer();
            case LongBuffer b -> b.asReadOnlyBuffer();
            case FloatBuffer b -> b.asReadOnlyBuffer();
            case DoubleBuffer b -> b.asReadOnlyBuffer();
            default -> throw new AssertionError(buffer);
        };
    }

    @ParameterizedTest
    @MethodSource("large")
    void aWritableBufferIsCopiedForTheReader(Buffer made) {
        made.position(3);
        for (Object there : List.of(stored(made), sent(made), isolation.copy(made))) {
            Buffer read = assertInstanceOf(Buffer.class, there);
            assertEquals(made, read);
            assertFalse(read.isReadOnly());
            assertEquals(made.isDirect(), read.isDirect());
            if (made instanceof ByteBuffer bytes) assertEquals(bytes.order(), ((ByteBuffer) read).order());
        }
        assertEquals(3, made.position());
    }

    @ParameterizedTest
    @MethodSource("large")
    void aReadOnlyBufferStaysSo(Buffer made) {
        Buffer shown = readOnly(made);
        for (Object there : List.of(stored(shown), sent(shown), isolation.copy(shown))) {
            assertEquals(made, there);
            assertTrue(((Buffer) there).isReadOnly());
            if (made instanceof ByteBuffer bytes) assertEquals(bytes.order(), ((ByteBuffer) there).order());
        }
    }

    @Test
    void readingAStoredReadOnlyBufferCopiesNothing() {
        ValueMemory place = TestMemory.offHeap(
                codec.layOut(List.of("x", FloatBuffer.allocate(MIB).asReadOnlyBuffer()), RefsPort.NONE));
        FloatBuffer view = (FloatBuffer) ((List<?>) codec.decode(place, RefsPort.NONE)).get(1);
        long address = MemorySegment.ofBuffer(view).address();
        assertTrue(address > place.bytes().address());
        assertTrue(address + 4L * MIB <= place.bytes().address() + place.bytes().byteSize());
        assertEquals(0, address % 64, "it is aligned");
    }

    @Test
    void aBufferThatOccursTwiceStaysOneObject() {
        FloatBuffer made = FloatBuffer.allocate(ELEMENTS).asReadOnlyBuffer();
        List<?> there = (List<?>) stored(List.of(made, made));
        assertSame(there.get(0), there.get(1));
    }

    @Test
    void segmentsKeepTheirBytesAndTheirKind() {
        for (long size : new long[] {0, 1, 7, 8, 5_000, MIB + 3}) {
            MemorySegment inHeap = MemorySegment.ofArray(new byte[(int) size]).fill((byte) 3);
            MemorySegment offHeap = Arena.ofAuto().allocate(size).fill((byte) 4);
            for (MemorySegment made : List.of(inHeap, offHeap)) {
                for (MemorySegment shown : List.of(made, made.asReadOnly())) {
                    for (Object there : List.of(stored(shown), sent(shown), isolation.copy(shown))) {
                        MemorySegment read = (MemorySegment) there;
                        assertEquals(-1, made.mismatch(read));
                        assertEquals(shown.isReadOnly(), read.isReadOnly());
                        if (made.isNative()) assertTrue(read.isNative());
                        if (size >= 8) read.get(ValueLayout.JAVA_LONG, 0); // it is aligned
                    }
                }
            }
        }
    }

    @Test
    void aSegmentThatCannotBeReadIsRefused() throws Exception {
        MemorySegment closed;
        try (Arena arena = Arena.ofConfined()) {
            closed = arena.allocate(8);
            Thread other = Thread.ofPlatform().start(() -> {
                var refusal = assertThrows(ValueException.class, () -> codec.encode(closed, RefsPort.NONE));
                assertTrue(refusal.getMessage().contains("another thread's arena"), refusal.getMessage());
            });
            other.join();
        }
        var refusal = assertThrows(ValueException.class, () -> codec.encode(new Object[] {closed}, RefsPort.NONE));
        assertEquals(ErrorCode.VALUE_UNSHIPPABLE, refusal.code());
        assertTrue(refusal.getMessage().contains("whose arena is closed"), refusal.getMessage());
    }

    @Test
    void aValueAboveTwoGibibytesHasALayoutButNoArray() {
        MemorySegment piece = Arena.ofAuto().allocate(64 * MIB);
        Layout laid = codec.layOut(slices(piece), RefsPort.NONE);
        assertTrue(laid.sizeBytes() > 40L * 64 * MIB);
        assertThrows(Unshippable.class, laid::encoded);
    }

    /** Needs 2.7 GB of memory. */
    @Test
    @org.junit.jupiter.api.Tag("slow")
    void moreThanTwoGibibytesAreReadInPlace() {
        MemorySegment piece = Arena.ofAuto().allocate(64 * MIB).fill((byte) 5);
        List<?> there = (List<?>) stored(slices(piece));
        assertEquals(40, there.size());
        for (Object each : there) assertEquals(-1, piece.mismatch((MemorySegment) each));
    }

    private static List<MemorySegment> slices(MemorySegment piece) {
        var slices = new ArrayList<MemorySegment>();
        for (int i = 0; i < 40; i++) slices.add(piece.asReadOnly());
        return slices;
    }

    @Test
    void arraysAreAlwaysCopiedForTheReader() {
        float[] made = new float[ELEMENTS];
        float[] there = (float[]) stored(made);
        there[0] = 1;
        assertArrayEquals(new float[ELEMENTS], made);
    }
}
