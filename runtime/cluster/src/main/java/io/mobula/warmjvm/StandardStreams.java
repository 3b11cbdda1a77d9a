package io.mobula.warmjvm;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.launch.ProgramCheck;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/**
 * Points the descriptors 0, 1 and 2 of this process at a caller's streams. So Java's streams stay the same objects, and
 * the caller also gets what the JVM itself prints, such as a thread dump.
 */
final class StandardStreams {
    /** Descriptors that {@code start_jvm} has opened: the slot's log, and {@code /dev/null}. */
    private static final int LOG = 5;

    private static final int NO_INPUT = 6;
    private static final int READ_ONLY = 0;
    private static final int WRITE_ONLY = 1;

    /** Reading a folder fails, while an empty input would let the program go on without its data. */
    private static final Path UNREADABLE = Path.of("/proc");

    private final MethodHandle open = function("open", ADDRESS, JAVA_INT);
    private final MethodHandle dup2 = function("dup2", JAVA_INT, JAVA_INT);
    private final MethodHandle close = function("close", JAVA_INT);
    private final InputStream in = System.in;
    private final PrintStream out = System.out;
    private final PrintStream err = System.err;

    /** A file would not share its position, and a terminal would let a job in the background take the user's typing. */
    static ProgramCheck.Input inputOf(Call call) throws IOException {
        return isPipeOrNull(call.in()) ? ProgramCheck.Input.SHARED : ProgramCheck.Input.NOT_SHARED;
    }

    void attach(Call call) throws IOException {
        replace(0, isPipeOrNull(call.in()) ? call.in() : UNREADABLE, READ_ONLY);
        replace(1, checked(call.out()), WRITE_ONLY);
        replace(2, checked(call.err()), WRITE_ONLY);
    }

    void detach() throws IOException {
        call(dup2, NO_INPUT, 0);
        call(dup2, LOG, 1);
        call(dup2, LOG, 2);
    }

    /**
     * Empties the buffers of Java's streams, after {@link #detach} and the end of the program's threads. Returns false
     * if a stream was closed or has failed.
     */
    boolean reset() {
        try {
            in.mark(0);
            in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException closed) {
            return false;
        }
        out.print(" "); // fails if the stream is closed, and ends half a surrogate pair
        err.print(" ");
        return !out.checkError() && !err.checkError();
    }

    static void log(String line) {
        try (var log = new FileOutputStream("/proc/self/fd/" + LOG, true)) {
            log.write((Instant.now() + " " + line + "\n").getBytes(UTF_8));
        } catch (IOException diskFull) {
            // The log only explains slow starts.
        }
    }

    /** Refuses a named pipe, because opening it waits for its other end. */
    private static Path checked(Path output) throws IOException {
        if (isPipeOrNull(output) || Files.readSymbolicLink(output).startsWith("/dev/pts")) return output;
        throw new IOException(Files.readSymbolicLink(output) + " cannot be shared");
    }

    private static boolean isPipeOrNull(Path descriptor) throws IOException {
        String target = Files.readSymbolicLink(descriptor).toString();
        return target.startsWith("pipe:") || target.equals("/dev/null");
    }

    private void replace(int descriptor, Path file, int mode) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            int opened = call(open, arena.allocateFrom(file.toString()), mode);
            call(dup2, opened, descriptor);
            call(close, opened);
        }
    }

    private static int call(MethodHandle function, Object... arguments) throws IOException {
        int result;
        try {
            result = (int) function.invokeWithArguments(arguments);
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
        if (result < 0) throw new IOException("The system refuses to share a stream of the caller");
        return result;
    }

    @SuppressWarnings("restricted")
    private static MethodHandle function(String name, MemoryLayout... parameters) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(JAVA_INT, parameters));
    }
}
