package io.mobula.folders;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import io.mobula.system.Threads;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.ref.Reference;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A queue of Linux's events about files. Java's {@code WatchService} reads that queue on another thread, so it cannot say
 * that nothing has happened so far. One thread at a time may use it.
 */
@SuppressWarnings("restricted") // allowed by --enable-native-access
final class Inotify implements AutoCloseable {
    static final int READ = 0x1;
    static final int MODIFIED = 0x2;
    static final int ATTRIBUTES = 0x4;
    static final int OPENED = 0x20;
    static final int CREATED = 0x100;
    static final int OVERFLOW = 0x4000;
    static final int WATCH_ENDED = 0x8000;
    static final int OF_FOLDER = 0x4000_0000;

    static final int CLOSED = 0x8;
    static final int CLOSED_UNCHANGED = 0x10;
    static final int MOVED_AWAY = 0x40;
    static final int MOVED = 0xC0;
    static final int DELETED = 0x200;
    static final int MOVED_ITSELF = 0x800;

    private static final int NON_BLOCKING_AND_NOT_INHERITED = 0x800 | 0x8_0000;
    private static final short READABLE = 1;
    private static final long DRAIN_EVERY_NANOS = 20_000_000;
    private static final int HEAD_BYTES = 16;
    private static final int BUFFER_BYTES = 64 << 10;

    private static final MethodHandle INIT = function("inotify_init1", FunctionDescriptor.of(JAVA_INT, JAVA_INT));
    private static final MethodHandle CLOSE = function("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));
    private static final MethodHandle ADD_WATCH =
            function("inotify_add_watch", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_INT));
    private static final MethodHandle REMOVE_WATCH =
            function("inotify_rm_watch", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));
    private static final MethodHandle READ_EVENTS =
            function("read", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, JAVA_LONG, JAVA_LONG));

    private static final MethodHandle POLL = function(
            "poll", FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT), Linker.Option.critical(false));

    /** @param name empty if the event is about the watched path itself */
    record Event(int watch, int mask, String name) {
        boolean is(int kinds) {
            return (mask & kinds) != 0;
        }
    }

    private final int descriptor;
    private final MemorySegment buffer = Arena.ofAuto().allocate(BUFFER_BYTES, HEAD_BYTES);

    /** A {@code pollfd}. Nobody reads the answer in it, so all threads share it. */
    private final MemorySegment request = Arena.ofAuto().allocate(JAVA_LONG);

    private Inotify(int descriptor) {
        this.descriptor = descriptor;
        request.set(JAVA_INT, 0, descriptor);
        request.set(JAVA_SHORT, Integer.BYTES, READABLE);
    }

    private static MethodHandle function(String name, FunctionDescriptor type, Linker.Option... options) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), type, options);
    }

    /** Empty if the user has too many queues. */
    static Optional<Inotify> open() {
        try {
            int descriptor = (int) INIT.invokeExact(NON_BLOCKING_AND_NOT_INHERITED);
            return descriptor < 0 ? Optional.empty() : Optional.of(new Inotify(descriptor));
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Returns the number of the watch. Empty if the path is gone, or the user has too many watches. */
    OptionalInt watch(Path path) {
        return watch(path, MODIFIED | ATTRIBUTES | CLOSED | MOVED | CREATED | DELETED);
    }

    /** Like {@link #watch(Path)}, only for the event {@link #OPENED}. */
    OptionalInt watchOpens(Path path) {
        return watch(path, OPENED);
    }

    /** Like {@link #watchOpens}, and also for the files that are made, moved or closed. */
    OptionalInt watchUse(Path path) {
        return watch(path, OPENED | CLOSED | CLOSED_UNCHANGED | MOVED | CREATED);
    }

    /** Calls the action every few milliseconds until it returns false, so that a busy step does not fill a queue. */
    static void keepDraining(BooleanSupplier action) {
        Threads.virtual("mobula-file-events").start(() -> {
            do LockSupport.parkNanos(DRAIN_EVERY_NANOS);
            while (action.getAsBoolean());
        });
    }

    void forget(int watch) {
        try {
            var _ = (int) REMOVE_WATCH.invokeExact(descriptor, watch);
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Like {@link #watch(Path)}, for these kinds of events. */
    OptionalInt watch(Path path, int kinds) {
        buffer.setString(0, path.toString());
        try {
            int watch = (int) ADD_WATCH.invokeExact(descriptor, buffer.address(), kinds);
            return watch < 0 ? OptionalInt.empty() : OptionalInt.of(watch);
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Any thread may call this method, also beside the others. */
    boolean isEmpty() {
        try {
            return (int) POLL.invokeExact(request.address(), 1L, 0) == 0;
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        } finally {
            Reference.reachabilityFence(request);
        }
    }

    /** Passes on all events so far, and does not wait for more. */
    void drain(Consumer<Event> listener) {
        for (long length = BUFFER_BYTES; length > BUFFER_BYTES / 2; ) {
            length = read();
            for (long at = 0; at < length; ) {
                int nameBytes = buffer.get(JAVA_INT, at + HEAD_BYTES - Integer.BYTES);
                String name = nameBytes == 0 ? "" : buffer.getString(at + HEAD_BYTES);
                listener.accept(new Event(buffer.get(JAVA_INT, at), buffer.get(JAVA_INT, at + Integer.BYTES), name));
                at += HEAD_BYTES + nameBytes;
            }
        }
    }

    private long read() {
        try {
            return (long) READ_EVENTS.invokeExact(descriptor, buffer.address(), (long) BUFFER_BYTES);
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    @Override
    public void close() {
        try {
            var _ = (int) CLOSE.invokeExact(descriptor);
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
