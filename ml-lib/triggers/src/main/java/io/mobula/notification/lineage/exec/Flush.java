package io.mobula.notification.lineage.exec;

import io.mobula.api.spi.Journal;
import io.mobula.run.RunClient;
import io.mobula.run.duty.Duties;
import io.mobula.run.duty.Duty;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.StreamChanges;
import io.mobula.run.log.Streams;
import io.mobula.run.record.Header;
import io.mobula.run.record.RecordJournal;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits for the delivery of events. An embedded program sends them itself, and flushes when its session closes. */
public final class Flush {
    private static final Duration LONGEST_CLOSE = Duration.ofSeconds(10);
    private static final Map<RunClient, LineageWorker> EMBEDDED = new ConcurrentHashMap<>();
    private static final Logger LOG = LoggerFactory.getLogger(Flush.class);

    private Flush() {}

    /** Does nothing on a cluster, or if the program sends already. */
    public static void startIfEmbedded(RunClient client) {
        var worker = new LineageWorker(client);
        if (!client.storage().isEmbedded() || EMBEDDED.putIfAbsent(client, worker) != null) return;
        client.storage().beforeClose(() -> close(client));
        Duties.startIfEmbedded(client, new Duty(LineageStore.KIND, (_, _) -> worker));
    }

    /** Returns whether the events of all changes so far are sent. */
    public static boolean await(RunClient client, Duration limit) {
        RecordJournal journal = client.journal();
        var store = new LineageStore(journal);
        Header<LineageStore.State> state = store.header();
        if (state.value().isEmpty()) return true;
        long wanted = lastChange(journal, state.value().get().progress().position());
        LineageWorker own = EMBEDDED.get(client);
        long startNanos = System.nanoTime();
        for (; state.value().filter(now -> now.progress().position() < wanted).isPresent(); state = store.header()) {
            Duration left = limit.minusNanos(System.nanoTime() - startNanos);
            if (left.isNegative()) return false;
            if (own != null) {
                var _ = own.workNow();
                if (own.isFailing()) return false;
            } else if (state.value().get().progress().problem().isPresent()) {
                return false;
            } else {
                journal.changedIn(Streams.DUTY.of(), state.version())
                        .completeOnTimeout(null, left.toMillis(), TimeUnit.MILLISECONDS)
                        .join();
            }
        }
        return true;
    }

    /** The newest transaction that has changed a run or its log; at least the position. */
    private static long lastChange(RecordJournal journal, long position) {
        return Stream.of(Streams.RUN, Streams.FEED, Streams.EVENTS)
                .flatMap(streams -> StreamChanges.since(journal, streams.of(), position).changed().stream())
                .filter(stream -> !RunFeed.isDropMark(stream))
                .mapToLong(Journal.Stream::version)
                .reduce(position, Math::max);
    }

    private static void close(RunClient client) {
        try {
            if (!await(client, LONGEST_CLOSE))
                LOG.warn("Some OpenLineage events are not sent. `mobula openlineage flush --local` sends them");
        } catch (RuntimeException failure) {
            LOG.warn("Could not send the last OpenLineage events: {}", failure.toString());
        } finally {
            EMBEDDED.remove(client);
        }
    }
}
