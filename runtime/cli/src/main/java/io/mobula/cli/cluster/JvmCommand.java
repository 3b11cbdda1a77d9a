package io.mobula.cli.cluster;

import io.mobula.config.JvmFlags;
import io.mobula.config.NodeConfig;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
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
    private static final List<String> ALWAYS =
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

        /** The cache file next to the folder of the jars. Empty if the file is missing or the class path begins with a folder, because only classes in jars can be cached. */
        public Optional<Path> beside(String classPath) {
            Path first = Path.of(classPath.split(File.pathSeparator, 2)[0]).toAbsolutePath();
            if (!first.toString().endsWith(".jar")) return Optional.empty();
            return Optional.of(first.getParent().resolveSibling(file)).filter(Files::isRegularFile);
        }
    }

    /**
     * Flags that make the JIT compilers wait longer, because with the defaults they take a third of the CPU time of a node's start. Code that tasks run often still gets compiled, a moment later.
     *
     * <p>The thresholds are 20 times the defaults. The last five flags are for methods whose profile is in the AOT cache: the JVM decides about those only when a method's call counter reaches a power of
     * two, and the flags raise that power.
     */
    private static final List<String> COMPILED_LATER = List.of(
            "-XX:Tier4InvocationThreshold=100000",
            "-XX:Tier4MinInvocationThreshold=12000",
            "-XX:Tier4CompileThreshold=300000",
            "-XX:Tier4BackEdgeThreshold=800000",
            "-XX:Tier0InvokeNotifyFreqLog=10",
            "-XX:Tier2InvokeNotifyFreqLog=17",
            "-XX:Tier2BackedgeNotifyFreqLog=20",
            "-XX:Tier3InvokeNotifyFreqLog=13",
            "-XX:Tier3BackedgeNotifyFreqLog=16");

    /** Maps the AOT cache at the address for which it was made. At any other address, each JVM needs its own corrected copy, 40 MB for a node. */
    private static final List<String> CACHE_IN_PLACE =
            List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:ArchiveRelocationMode=0");

    private static final long MIB = 1L << 20;
    /** Heap of a node at its start, enough for an idle node. Without it, the serial collector would start with 1/64 of the machine's memory. */
    private static final int FIRST_HEAP_MIB = 48;

    public JvmCommand {
        flags = List.copyOf(flags);
    }

    /** The command for a node: its heap starts small and can grow to the configured size. */
    public static JvmCommand node(NodeConfig node) {
        List<String> flags = new ArrayList<>(COMPILED_LATER);
        flags.addAll(CACHE_IN_PLACE);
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
        return ofThisJava(classPath, Cache.COMMAND, List.of("-Xmx64m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    }

    /** The command for a node with the same flags, from this installation. */
    JvmCommand nodeOf(Installation other) {
        return new JvmCommand(other.java(), other.classPath(), Cache.NODE.beside(other.classPath()), flags);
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
