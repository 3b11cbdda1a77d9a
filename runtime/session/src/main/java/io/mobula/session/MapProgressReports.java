package io.mobula.session;

import io.mobula.api.spi.ErrorTrace;
import io.mobula.api.spi.MapBatch;
import io.mobula.api.spi.MapProgress;
import io.mobula.process.LocalProcess;
import io.mobula.session.progress.ProgressLine;
import io.mobula.session.progress.ProgressText;
import java.util.Optional;

/**
 * Tells the terminal and the cluster how far one map is.
 *
 * <p>Thread safety: the map's lock guards all calls.
 */
final class MapProgressReports implements AutoCloseable {
    /** A lazy map that nobody has read for this long is not shown. */
    private static final long UNREAD_NANOS = 1_000_000_000;

    private final MobulaSession session;
    private final long id;
    private final String name;
    private final Optional<Long> total;
    private Optional<ProgressLine> line = Optional.empty();
    private Optional<ErrorTrace> failure = Optional.empty();
    private volatile long done;
    private volatile long readNanos;

    MapProgressReports(MobulaSession session, String name, Optional<Long> total) {
        this.session = session;
        this.id = session.runtime().process().nextNumber();
        this.name = name;
        this.total = total;
    }

    /** Called several times a second while somebody waits for results. */
    void isRead() {
        readNanos = System.nanoTime();
        if (line.isEmpty() && RunningTask.current() == null)
            line = Optional.of(
                    new ProgressLine(process().timers(), new ProgressText(name, "items", total), this::shown));
        report(false);
    }

    private long shown() {
        return System.nanoTime() - readNanos > UNREAD_NANOS ? -1 : done;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // one thread at a time writes
    void add(MapBatch.Answer answer) {
        done += answer.count();
        if (answer.failure().isPresent())
            failure = Optional.of(ErrorTrace.of(answer.failure().get().error()));
    }

    private void report(boolean hasEnded) {
        process().submitWatch().mapped(session.job(), new MapProgress(id, name, done, total, hasEnded, failure));
    }

    private LocalProcess process() {
        return session.runtime().process();
    }

    @Override
    public void close() {
        line.ifPresent(ProgressLine::close);
        report(true);
    }
}
