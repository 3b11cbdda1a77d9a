package io.mobula.data.arrow;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_LONG_UNALIGNED;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;

/** Reads and writes native memory by address, and calls C functions by address. */
@SuppressWarnings("restricted") // like DuckDB's own library, it only warns without --enable-native-access
final class Native {
    static final int POINTER = Long.BYTES;

    static final FunctionDescriptor RELEASE = FunctionDescriptor.ofVoid(JAVA_LONG);
    static final FunctionDescriptor FILL = FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG);
    static final FunctionDescriptor GET = FunctionDescriptor.of(JAVA_LONG, JAVA_LONG);

    private static final MemorySegment ALL = MemorySegment.NULL.reinterpret(Long.MAX_VALUE);
    private static final Linker LINKER = Linker.nativeLinker();
    private static final MethodHandle CALL_RELEASE = LINKER.downcallHandle(RELEASE);
    private static final MethodHandle CALL_FILL = LINKER.downcallHandle(FILL);
    private static final MethodHandle CALL_GET = LINKER.downcallHandle(GET);
    private static final long MALLOC =
            LINKER.defaultLookup().findOrThrow("malloc").address();
    private static final long FREE = LINKER.defaultLookup().findOrThrow("free").address();

    private Native() {}

    static MemorySegment at(long address, long bytes) {
        return ALL.asSlice(address, bytes);
    }

    static long getLong(long address) {
        return ALL.get(JAVA_LONG_UNALIGNED, address);
    }

    static void setLong(long address, long value) {
        ALL.set(JAVA_LONG_UNALIGNED, address, value);
    }

    static byte[] bytes(long address, long count) {
        return at(address, count).toArray(JAVA_BYTE);
    }

    static String text(long address) {
        return address == 0 ? "" : ALL.getString(address);
    }

    /** Memory of the C library, because closing a shared arena would stop all threads for each batch. */
    static long allocate(long bytes) {
        long address = get(MALLOC, Math.max(bytes, 1));
        if (address == 0) throw new OutOfMemoryError("Cannot allocate " + bytes + " bytes for a batch of rows");
        return address;
    }

    static void free(long address) {
        release(FREE, address);
    }

    static void release(long function, long argument) {
        try {
            CALL_RELEASE.invokeExact(MemorySegment.ofAddress(function), argument);
        } catch (Throwable e) {
            throw failed(e);
        }
    }

    static int fill(long function, long stream, long target) {
        try {
            return (int) CALL_FILL.invokeExact(MemorySegment.ofAddress(function), stream, target);
        } catch (Throwable e) {
            throw failed(e);
        }
    }

    static long get(long function, long argument) {
        try {
            return (long) CALL_GET.invokeExact(MemorySegment.ofAddress(function), argument);
        } catch (Throwable e) {
            throw failed(e);
        }
    }

    /** A C function that calls a static method of the lookup's class. If the method throws, the JVM ends. */
    static long callback(MethodHandles.Lookup lookup, String method, FunctionDescriptor shape) {
        try {
            MethodHandle target = lookup.findStatic(lookup.lookupClass(), method, shape.toMethodType());
            return LINKER.upcallStub(target, shape, Arena.global()).address();
        } catch (ReflectiveOperationException e) {
            throw failed(e);
        }
    }

    private static RuntimeException failed(Throwable e) {
        if (e instanceof Error error) throw error;
        return new IllegalStateException("A call of the Arrow C data interface failed", e);
    }
}
