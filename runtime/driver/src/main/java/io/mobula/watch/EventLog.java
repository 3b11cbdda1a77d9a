package io.mobula.watch;

import io.mobula.api.spi.SecretMask;
import io.mobula.output.Chunk;
import io.mobula.output.OutputLog;
import io.mobula.report.EventFields;
import io.mobula.system.LazyLogger;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;

/**
 * The latest events of a node, in memory and in bounded folders that survive restarts. Each {@link EventKind} has its own limits.
 *
 * <p>Thread safety: any thread. Failure: if the disk is full, events are kept only in memory.
 */
public final class EventLog implements AutoCloseable {
    /** The number of events of each kind. */
    static final int KEPT = 2_000;

    static final long CAPACITY_BYTES = 4L << 20;

    /** The shortest time between two reports of a frequent event. */
    static final Duration SELDOM = Duration.ofSeconds(10);

    private static final Logger LOG = LazyLogger.of(EventLog.class);

    private final String source;
    private final Path folder;

    // Guarded by this.
    private final Map<EventKind, ArrayDeque<NodeEvent>> events = new EnumMap<>(EventKind.class);
    private final Map<EventKind, OutputLog> files = new EnumMap<>(EventKind.class);
    private boolean closed;
    private final Set<String> keys = new HashSet<>();
    private final Map<String, Long> toldNanos = new HashMap<>();
    private long sequence;

    private EventLog(String source, Path folder) {
        this.source = source;
        this.folder = folder;
    }

    /** @param source the node's name */
    public static EventLog open(Path folder, String source) throws IOException {
        var log = new EventLog(source, folder);
        // CLUSTER comes first: if its folder has events of other kinds, they are the older ones.
        for (EventKind kind : EventKind.values())
            if (kind == EventKind.CLUSTER || Files.isDirectory(kind.folderIn(folder))) log.load(kind);
        return log;
    }

    private OutputLog file(EventKind kind) throws IOException {
        OutputLog file = files.get(kind);
        if (file == null) {
            file = OutputLog.open(kind.folderIn(folder), CAPACITY_BYTES);
            files.put(kind, file);
        }
        return file;
    }

    private synchronized void load(EventKind kind) throws IOException {
        OutputLog file = file(kind);
        endCutLine(file);
        var tail = new ByteArrayOutputStream(); // a line may begin in one chunk and end in the next
        for (long at = file.startOfTail(KEPT); at < file.end(); ) {
            Chunk chunk = file.read(at, (int) CAPACITY_BYTES, Duration.ZERO);
            tail.writeBytes(chunk.bytes());
            at = chunk.next();
        }
        tail.toString(StandardCharsets.UTF_8)
                .lines()
                .map(EventLine::read)
                .forEach(event -> event.ifPresent(this::remember));
    }

    /** Ends an incomplete last line, which remains if the process ended while it wrote. */
    private static void endCutLine(OutputLog file) throws IOException {
        if (file.end() == 0) return;
        byte[] last = file.read(file.end() - 1, 1, Duration.ZERO).bytes();
        if (last.length == 1 && last[0] != '\n') file.append(ByteBuffer.wrap(new byte[] {'\n'}));
    }

    private void remember(NodeEvent event) {
        sequence = Math.max(sequence, event.sequence());
        ArrayDeque<NodeEvent> ofKind = events.computeIfAbsent(EventKind.of(event), _ -> new ArrayDeque<>());
        ofKind.add(event);
        if (!event.key().isEmpty()) keys.add(event.key());
        if (ofKind.size() > KEPT) keys.remove(ofKind.remove().key());
    }

    /** Adds an event that only this node notices. */
    public void add(Severity severity, String subject, String text) {
        add(severity, subject, text, "");
    }

    /** Like {@link #add}, but at most once in {@link #SELDOM} for each subject. */
    public synchronized void addSeldom(Severity severity, String subject, String text) {
        long now = System.nanoTime();
        Long told = toldNanos.get(subject);
        if (told != null && now - told < SELDOM.toNanos()) return;
        if (toldNanos.size() >= KEPT) toldNanos.clear();
        toldNanos.put(subject, now);
        add(severity, subject, text, "");
    }

    /** Adds an event that other nodes notice, too, under the same key. Later events with this key are ignored. */
    public void add(Severity severity, String subject, String text, String key) {
        add(severity, subject, text, key, EventFields.NONE);
    }

    public synchronized void add(Severity severity, String subject, String text, String key, EventFields facts) {
        if (!key.isEmpty() && keys.contains(key)) return;
        var event = new NodeEvent(
                sequence + 1,
                System.currentTimeMillis(),
                severity,
                source,
                subject,
                SecretMask.ofProcess().apply(text),
                key,
                facts);
        remember(event);
        if (closed) return;
        try {
            file(EventKind.of(event))
                    .append(ByteBuffer.wrap((EventLine.write(event) + "\n").getBytes(StandardCharsets.UTF_8)));
        } catch (IOException full) {
            LOG.debug("Could not save an event: {}", full.toString());
        }
    }

    /**
     * Events after the given one that are not older than the given time, the oldest first. If there are too many, the
     * latest are returned.
     */
    public synchronized List<NodeEvent> after(long last, long sinceEpochMillis, int most) {
        List<NodeEvent> found = events.values().stream()
                .flatMap(ArrayDeque::stream)
                .filter(event -> event.sequence() > last && event.epochMillis() >= sinceEpochMillis)
                .sorted(Comparator.comparingLong(NodeEvent::sequence))
                .toList();
        return found.subList(Math.max(0, found.size() - most), found.size());
    }

    public synchronized long last() {
        return sequence;
    }

    @Override
    public synchronized void close() {
        closed = true;
        for (OutputLog file : files.values()) {
            try {
                file.close();
            } catch (IOException unwritable) {
                LOG.debug("A file of events was not closed: {}", unwritable.toString());
            }
        }
    }
}
