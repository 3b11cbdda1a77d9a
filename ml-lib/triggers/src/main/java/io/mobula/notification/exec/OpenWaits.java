package io.mobula.notification.exec;

import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepKind;
import io.mobula.run.record.RecordJournal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/** Follows the log of one run, and keeps its steps that wait for a signal. It reads only the new records. */
final class OpenWaits {
    /** @param seenMillis when this process first read the beginning */
    record Wait(RunEvent.Began began, long seenMillis) {}

    private final LogTail log;
    private final Map<String, Wait> byPath = new LinkedHashMap<>();

    OpenWaits(RecordJournal journal, String run) {
        this.log = new LogTail(journal, run);
    }

    /** The waits that have not ended. The caller removes those that it has dealt with. */
    Collection<Wait> all() {
        return byPath.values();
    }

    /** Reads the log if it is newer than what was read before. */
    void follow(long logVersion, long nowMillis) {
        var earlier = new ArrayList<Wait>();
        Runnable setAside = () -> {
            earlier.addAll(byPath.values());
            byPath.clear();
        };
        log.follow(logVersion, setAside, event -> read(event, nowMillis));
        for (Wait old : earlier)
            byPath.computeIfPresent(
                    old.began().path(), (_, wait) -> wait.began().equals(old.began()) ? old : wait);
    }

    /** Signals whose names begin with {@code mobula.} come from Mobula itself. */
    private static boolean waitsForUser(RunEvent.Step step) {
        return step.kind() == StepKind.SIGNAL && !step.detail().startsWith("mobula.");
    }

    private void read(RunEvent event, long nowMillis) {
        if (event instanceof RunEvent.Began began && waitsForUser(began.step()))
            byPath.put(began.path(), new Wait(began, nowMillis));
        else if (event instanceof RunEvent.Succeeded || event instanceof RunEvent.Failed) byPath.remove(event.path());
    }
}
