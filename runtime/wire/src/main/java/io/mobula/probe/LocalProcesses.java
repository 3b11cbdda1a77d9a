package io.mobula.probe;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the state of processes on this machine. */
public final class LocalProcesses {
    private static final Path PROC = Path.of("/proc");

    private LocalProcesses() {}

    public enum State {
        /** Includes a killed process that its parent has not collected yet, because it can no longer act. */
        ENDED,
        /** Stopped by a signal or a debugger. */
        SUSPENDED,
        /** Neither ended nor suspended. */
        RUNNING,
        /** Not ended; the system does not tell more. */
        EXISTS
    }

    public static State state(long pid) {
        return letter(PROC.resolve(Long.toString(pid)))
                .map(letter -> switch (letter) {
                    case 'Z', 'X' -> State.ENDED;
                    case 'T', 't' -> State.SUSPENDED;
                    default -> State.RUNNING;
                })
                .orElseGet(() -> ProcessHandle.of(pid).isPresent() ? State.EXISTS : State.ENDED);
    }

    /** The name of this machine. On Linux, no name server is asked. */
    public static String hostName() {
        try {
            return Files.readString(PROC.resolve("sys/kernel/hostname")).strip();
        } catch (IOException notLinux) {
            try {
                return InetAddress.getLocalHost().getHostName();
            } catch (UnknownHostException e) {
                return "localhost";
            }
        }
    }

    /** Whether the process has not ended. */
    public static boolean runs(long pid) {
        return state(pid) != State.ENDED;
    }

    /** Whether a thread of the process uses a CPU or waits for one, as in a starved process or during a garbage collection. False if the system does not tell. */
    public static boolean wantsCpu(long pid) {
        try (Stream<Path> threads = Files.list(PROC.resolve(pid + "/task"))) {
            return threads.anyMatch(thread -> letter(thread).equals(Optional.of('R')));
        } catch (IOException | UncheckedIOException unknown) {
            return false;
        }
    }

    /** Linux's letter for the state of a process or thread. */
    private static Optional<Character> letter(Path folder) {
        try {
            // "pid (name) state …"; the name may itself contain parentheses and blanks
            String stat = Files.readString(folder.resolve("stat"), StandardCharsets.ISO_8859_1);
            return Optional.of(stat.charAt(stat.lastIndexOf(')') + 2));
        } catch (IOException | IndexOutOfBoundsException unknown) {
            return Optional.empty();
        }
    }
}
