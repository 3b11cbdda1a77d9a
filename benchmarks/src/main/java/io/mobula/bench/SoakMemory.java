package io.mobula.bench;

import io.mobula.bench.chaos.ResourceUse;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The parts of a JVM's resident memory, as native memory tracking names them.
 *
 * @param partsMib the heap counts with its resident pages, and the other parts with their committed memory
 */
record SoakMemory(Map<String, Double> partsMib) {
    static final String TRACKING_FLAG = "-XX:NativeMemoryTracking=summary";

    private static final Pattern PART = Pattern.compile("(?m)^- +(.+?) \\(reserved=\\d+KB, committed=(\\d+)KB");

    /** The columns are the addresses, the size, the protection and the resident bytes. */
    private static final Pattern HEAP_MAPPING = Pattern.compile("(?m)^0x\\S+ +\\d+ \\S+ +(\\d+) .*JAVAHEAP");

    private static final double MIN_CHANGE_MIB = 0.1;

    /** Empty if the JVM runs without {@link #TRACKING_FLAG}. */
    static Optional<SoakMemory> of(long pid, double residentMib) throws IOException, InterruptedException {
        String summary = ResourceUse.jcmd(pid, "VM.native_memory");
        if (summary.contains("not enabled")) return Optional.empty();
        return Optional.of(parse(summary, ResourceUse.jcmd(pid, "System.map"), residentMib));
    }

    static SoakMemory parse(String summary, String mappings, double residentMib) throws IOException {
        var parts = new TreeMap<String, Double>();
        PART.matcher(summary)
                .results()
                .forEach(part -> parts.put(name(part.group(1)), Long.parseLong(part.group(2)) / 1024.0));
        long heapBytes = HEAP_MAPPING
                .matcher(mappings)
                .results()
                .mapToLong(mapping -> Long.parseLong(mapping.group(1)))
                .sum();
        if (parts.isEmpty() || heapBytes == 0)
            throw new IOException("The memory report of jcmd has an unknown format.");
        parts.put("Java Heap", heapBytes / 1024.0 / 1024);
        parts.remove("Shared class space"); // a mapped file
        parts.put("Untracked", residentMib - sum(parts));
        parts.remove("Arena Chunk"); // freed work space of the compilers, which the JVM returns within seconds
        return new SoakMemory(parts);
    }

    double totalMib() {
        return sum(partsMib);
    }

    private static double sum(Map<String, Double> parts) {
        return parts.values().stream().mapToDouble(Double::doubleValue).sum();
    }

    private static String name(String part) {
        return part.equals("Other") ? "Direct buffers" : part;
    }

    /** Lists the parts that have changed, the largest growth first. */
    String changesSince(SoakMemory before) {
        var changes = new TreeMap<>(partsMib);
        before.partsMib.forEach((part, size) -> changes.merge(part, -size, Double::sum));
        changes.values().removeIf(change -> Math.abs(change) < MIN_CHANGE_MIB);
        if (changes.isEmpty()) return "no change";
        return changes.entrySet().stream()
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .map(change -> "%s %+.1f".formatted(change.getKey(), change.getValue()))
                .collect(Collectors.joining(", "));
    }
}
