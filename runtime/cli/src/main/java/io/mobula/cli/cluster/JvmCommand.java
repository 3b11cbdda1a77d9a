package io.mobula.cli.cluster;

import io.mobula.config.CompilerFlags;
import io.mobula.config.JvmFlags;
import io.mobula.config.MobulaConfig;
import io.mobula.config.NodeConfig;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The command line that starts another JVM of Mobula, with the Java and by default the class path of this one.
 *
 * @param aotCache cache of classes that were linked ahead of time; empty if the file does not exist. A JVM that cannot use the cache starts without it
 */
public record JvmCommand(Path java, String classPath, Optional<Path> aotCache, List<String> flags) {
    /** Flags for every JVM. Without them Java 25 prints warnings at every start, because the object store and Netty call native code and Pekko uses Unsafe. */
    public static final List<String> ALWAYS =
            List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow");

    /** The AOT cache for a kind of process. Each kind has its own, because the JVM loads every class of the cache at the start. */
    public enum Cache {
        COMMAND("mobula-command.aot"),
        PROGRAM("mobula-program.aot"),
        NODE("mobula-node.aot");

        private final String file;

        Cache(String file) {
            this.file = file;
        }

        /** The cache file next to the folder of the jars. Empty if the file is missing or stale, or if the class path begins with a folder, because only classes in jars can be cached. */
        public Optional<Path> beside(String classPath) {
            Path first = Path.of(classPath.split(File.pathSeparator, 2)[0]).toAbsolutePath();
            if (!first.toString().endsWith(".jar")) return Optional.empty();
            return Optional.of(first.getParent().resolveSibling(file))
                    .filter(cache -> Files.isRegularFile(cache) && isCurrent(first.getParent()));
        }

        /** Whether each jar has the time that bin/make-aot has noted. Java 25 can run the old classes of a cache after a jar was replaced. */
        private static boolean isCurrent(Path lib) {
            Path noted = lib.resolveSibling("cached-jars");
            try (DirectoryStream<Path> jars = Files.newDirectoryStream(lib, "*.jar")) {
                for (Path jar : jars) {
                    FileTime time = Files.getLastModifiedTime(noted.resolve(jar.getFileName()));
                    if (!time.equals(Files.getLastModifiedTime(jar))) return false;
                }
                return true;
            } catch (IOException notNoted) {
                return false;
            }
        }
    }

    /** Flags that save memory at the start and time at the exit. {@code short_flags} in bin/common.sh has the same. */
    public static final List<String> LEAN = List.of(
            "-XX:+UnlockDiagnosticVMOptions",
            // At any other address than that for which the AOT cache was made, each JVM needs its own corrected copy.
            "-XX:ArchiveRelocationMode=0",
            // Otherwise the JVM waits 0.3 s at its exit for threads that read sockets.
            "-XX:UserThreadWaitAttemptsAtExit=0");

    /** Returns the memory that the JIT compilers have used to the system. Other systems than Linux would print a warning. */
    private static final List<String> TRIMMED_MEMORY =
            List.of("-XX:TrimNativeHeapInterval=20000", "-Xlog:trimnative=off");

    private static final long MIB = 1L << 20;
    /** Heap of a node at its start, enough for an idle node. Without it, the serial collector would start with 1/64 of the machine's memory. */
    private static final int FIRST_HEAP_MIB = 48;

    public JvmCommand {
        flags = List.copyOf(flags);
    }

    /** The command for a node: its heap starts small and can grow to the configured size. */
    public static JvmCommand node(MobulaConfig config) {
        NodeConfig node = config.node();
        List<String> flags = new ArrayList<>(CompilerFlags.forCachedCode());
        flags.addAll(CompilerFlags.WITHOUT_USER_CODE);
        flags.addAll(LEAN);
        if (System.getProperty("os.name").equals("Linux")) flags.addAll(TRIMMED_MEMORY);
        flags.addAll(List.of(
                "-Xms" + FIRST_HEAP_MIB + "m",
                "-Xmx" + Math.max(1, node.heapBytes() / MIB) + "m",
                collector(),
                "-XX:+ExitOnOutOfMemoryError"));
        return ofThisJava(ownClassPath(), Cache.NODE, JvmFlags.of(flags, node.flags()));
    }

    /** The command for a process with little work, such as the supervisor. */
    public static JvmCommand small() {
        return small(ownClassPath());
    }

    /** As {@link #small()}, but with another class path, which the processes that it starts inherit. */
    public static JvmCommand small(String classPath) {
        List<String> flags = new ArrayList<>(LEAN);
        flags.addAll(List.of("-Xms16m", "-Xmn3m", "-Xmx64m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        return ofThisJava(classPath, Cache.COMMAND, flags);
    }

    /** The complete command line for a main class and its arguments. */
    public List<String> running(String mainClass, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(java.toString());
        command.addAll(ALWAYS);
        // The JVM ignores a cache that does not fit its jars or its collector; -Xlog:aot=off hides the warning.
        aotCache.ifPresent(file -> command.addAll(List.of("-XX:AOTCache=" + file, "-Xlog:aot=off")));
        command.addAll(flags);
        command.add("-cp");
        command.add(classPath);
        command.add(mainClass);
        command.addAll(arguments);
        return command;
    }

    private static String ownClassPath() {
        return System.getProperty("java.class.path");
    }

    private static JvmCommand ofThisJava(String classPath, Cache cache, List<String> flags) {
        return new JvmCommand(
                Path.of(System.getProperty("java.home"), "bin", "java"), classPath, cache.beside(classPath), flags);
    }

    /** The serial collector on machines with at most 2 CPUs, where the helper threads of G1 cost more than they gain. */
    private static String collector() {
        return Runtime.getRuntime().availableProcessors() <= 2 ? "-XX:+UseSerialGC" : "-XX:+UseG1GC";
    }
}
