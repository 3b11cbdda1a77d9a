package io.mobula.cluster;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A program that creates a TUN device, and returns each packet that is routed into it after a delay, or loses it. It
 * replaces Linux's netem, which some kernels lack. Arguments: the device's name, the delay in nanoseconds, and the
 * share of lost packets.
 */
@SuppressWarnings("restricted")
final class PacketDelayer {
    private static final int O_RDWR = 2;
    private static final long TUNSETIFF = 0x400454caL;
    private static final short IFF_TUN_WITHOUT_HEADER = 0x1001;
    private static final int IFREQ_BYTES = 40;
    private static final int IFREQ_FLAGS_OFFSET = 16;
    private static final long PACKET_BYTES = 2_048;

    private static final MethodHandle OPEN = function("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT));
    private static final MethodHandle IOCTL = function(
            "ioctl", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS), Linker.Option.firstVariadicArg(2));
    private static final FunctionDescriptor TRANSFER = FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);
    private static final MethodHandle READ = function("read", TRANSFER);
    private static final MethodHandle WRITE = function("write", TRANSFER);

    private record Packet(long dueNanos, MemorySegment bytes) {}

    private PacketDelayer() {}

    private static MethodHandle function(String name, FunctionDescriptor type, Linker.Option... options) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), type, options);
    }

    public static void main(String[] arguments) throws Throwable {
        int device = open(arguments[0]);
        long delayNanos = Long.parseLong(arguments[1]);
        double loss = Double.parseDouble(arguments[2]);
        var delayed = new LinkedBlockingQueue<Packet>();
        Thread.ofPlatform().daemon().start(() -> returnWhenDue(device, delayed));
        System.out.println("ready");

        var random = new SplittableRandom(1);
        MemorySegment buffer = Arena.global().allocate(PACKET_BYTES);
        for (long size; (size = (long) READ.invokeExact(device, buffer, PACKET_BYTES)) > 0; ) {
            if (random.nextDouble() < loss) continue;
            byte[] copy = buffer.asSlice(0, size).toArray(JAVA_BYTE);
            delayed.add(new Packet(System.nanoTime() + delayNanos, MemorySegment.ofArray(copy)));
        }
    }

    private static int open(String name) throws Throwable {
        int device = (int) OPEN.invokeExact(Arena.global().allocateFrom("/dev/net/tun"), O_RDWR);
        MemorySegment request = Arena.global().allocate(IFREQ_BYTES, Long.BYTES);
        request.setString(0, name);
        request.set(JAVA_SHORT, IFREQ_FLAGS_OFFSET, IFF_TUN_WITHOUT_HEADER);
        if (device < 0 || (int) IOCTL.invokeExact(device, TUNSETIFF, request) < 0)
            throw new IOException("/dev/net/tun cannot be used");
        return device;
    }

    private static void returnWhenDue(int device, BlockingQueue<Packet> delayed) {
        MemorySegment buffer = Arena.global().allocate(PACKET_BYTES);
        try {
            while (true) {
                Packet packet = delayed.take();
                TimeUnit.NANOSECONDS.sleep(packet.dueNanos() - System.nanoTime());
                buffer.copyFrom(packet.bytes());
                long _ = (long) WRITE.invokeExact(device, buffer, packet.bytes().byteSize());
            }
        } catch (Throwable e) {
            throw new IllegalStateException("Packets are no longer returned", e);
        }
    }
}
