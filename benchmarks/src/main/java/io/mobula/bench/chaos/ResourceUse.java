package io.mobula.bench.chaos;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The threads, file descriptors and live heap of a process.
 *
 * @param classes bytes of the heap by class
 */
public record ResourceUse(int threads, int descriptors, long heapBytes, Map<String, Long> classes) {
    private static final Pattern THREADS = Pattern.compile("(?m)^Threads:\\s+(\\d+)$");
    private static final Pattern CLASS = Pattern.compile("(?m)^\\s*\\d+:\\s+\\d+\\s+(\\d+)\\s+(\\S+)");
    private static final int GROWN_MOST = 12;

    public static ResourceUse of(long pid) throws IOException, InterruptedException {
        Map<String, Long> classes = classes(pid);
        long heap = classes.values().stream().mapToLong(Long::longValue).sum();
        if (heap == 0) throw new IOException("The heap of process " + pid + " cannot be read");
        Path proc = Path.of("/proc", Long.toString(pid));
        Matcher threads = THREADS.matcher(Files.readString(proc.resolve("status")));
        if (!threads.find()) throw new IOException("No threads in " + proc.resolve("status"));
        try (Stream<Path> descriptors = Files.list(proc.resolve("fd"))) {
            return new ResourceUse(Integer.parseInt(threads.group(1)), (int) descriptors.count(), heap, classes);
        }
    }

    /** Bytes of live objects by class. Leaves out the fillers that the garbage collector puts into gaps of the heap. */
    private static Map<String, Long> classes(long pid) throws IOException, InterruptedException {
        var bytes = new HashMap<String, Long>();
        for (Matcher one = CLASS.matcher(jcmd(pid, "GC.class_histogram")); one.find(); )
            if (!one.group(2).contains("FillerElement") && !one.group(2).contains("FillerObject"))
                bytes.merge(one.group(2), Long.parseLong(one.group(1)), Long::sum);
        return bytes;
    }

    /** Lists the classes whose bytes in the heap have grown most. */
    public String grownSince(ResourceUse before) {
        return classes.entrySet().stream()
                .map(one -> Map.entry(one.getKey(), one.getValue() - before.classes.getOrDefault(one.getKey(), 0L)))
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(GROWN_MOST)
                .map(one -> "%s +%,d KiB".formatted(one.getKey(), one.getValue() >> 10))
                .collect(Collectors.joining(", "));
    }

    /** Has the process return its freed native memory to the system, as nodes and executors do every 20 s. */
    public static void trim(long pid) throws IOException, InterruptedException {
        var _ = jcmd(pid, "System.trim_native_heap");
    }

    /** Returns a thread dump of the process. */
    static String threads(long pid) throws IOException, InterruptedException {
        return jcmd(pid, "Thread.print");
    }

    /** Runs {@code jcmd} and returns its output. Uses a file, because a process that inspects itself is paused until all output is written, and could not read a pipe. */
    public static String jcmd(long pid, String command) throws IOException, InterruptedException {
        Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        Path answer = Files.createTempFile("mobula-jcmd", ".txt");
        try {
            Process process = new ProcessBuilder(jcmd.toString(), Long.toString(pid), command)
                    .redirectErrorStream(true)
                    .redirectOutput(answer.toFile())
                    .start();
            int code = process.waitFor();
            String output = Files.readString(answer, StandardCharsets.UTF_8);
            if (code != 0) throw new IOException("jcmd " + pid + " " + command + ": " + output);
            return output;
        } finally {
            Files.delete(answer);
        }
    }

    @Override
    public String toString() {
        return "%d threads, %d descriptors, heap %.1f MiB"
                .formatted(threads, descriptors, heapBytes / (double) (1 << 20));
    }
}
