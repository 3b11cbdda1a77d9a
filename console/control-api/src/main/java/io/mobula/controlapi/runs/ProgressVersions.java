package io.mobula.controlapi.runs;

import io.mobula.api.spi.Journal;
import io.mobula.run.progress.ProgressHeader;
import java.util.LinkedHashMap;

/**
 * Tells new progress from the heartbeats of unsaved runs, which change the version of a log but add no entry. Thread
 * safety: any thread.
 */
final class ProgressVersions {
    private static final int MAX_LOGS = 10_000;

    private record Seen(ProgressHeader.Edition edition, long records, long version) {}

    private final LinkedHashMap<String, Seen> byStream = new LinkedHashMap<>();

    /** The earliest version in which the log was seen with its present entries. */
    synchronized long ofEntries(Journal.Stream log) {
        ProgressHeader.Edition edition = ProgressHeader.of(log).edition();
        Seen known = byStream.get(log.name());
        boolean isSame = known != null && known.edition().equals(edition) && known.records() == log.records();
        long version = isSame ? Math.min(known.version(), log.version()) : log.version();
        byStream.putLast(log.name(), new Seen(edition, log.records(), version));
        if (byStream.size() > MAX_LOGS) byStream.pollFirstEntry();
        return version;
    }
}
