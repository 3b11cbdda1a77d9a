package io.mobula.launch;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Replaces this process by another JVM. Unlike a child process, that keeps the process id, the standard streams and the
 * signals, and leaves no idle JVM behind.
 */
final class PlainJava {
    private PlainJava() {}

    /** Returns only if the system refuses, with the failure to throw. */
    @SuppressWarnings("restricted")
    static LaunchFailure exec(List<String> arguments) throws Throwable {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        var words = new ArrayList<>(List.of(java.toString()));
        words.addAll(arguments);
        Charset charset = Charset.forName(System.getProperty("sun.jnu.encoding"));
        System.setProperty("jdk.internal.foreign.DowncallLinker.USE_SPEC", "false"); // generates no code for one call
        Linker linker = Linker.nativeLinker();
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment pointers = arena.allocate(ADDRESS, words.size() + 1L); // the last stays null
            for (int i = 0; i < words.size(); i++)
                pointers.setAtIndex(ADDRESS, i, arena.allocateFrom(JAVA_BYTE, (words.get(i) + '\0').getBytes(charset)));
            var _ = linker.downcallHandle(
                            linker.defaultLookup().findOrThrow("execv"),
                            FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS))
                    .invoke(pointers.getAtIndex(ADDRESS, 0), pointers);
        }
        return new LaunchFailure("The system refused to start " + java + ". Check that file, or shorten the command");
    }
}
