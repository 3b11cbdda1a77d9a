package io.mobula.node;

import io.mobula.apirelay.ServerProcess;
import io.mobula.backup.BackupStreams;
import io.mobula.journal.JournalLog;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Puts the control API's server in charge of triggers, backfills and notifications while this node leads the journal and
 * a project has any, backups are scheduled, or a restore has asked to pause the triggers. It asks no other node.
 */
final class DutyWatch {
    /** The prefix of their streams in {@code io.mobula.run.log.Streams}, which the runtime cannot name. */
    private static final String PREFIX = "duty/";

    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final Logger LOG = LazyLogger.of(DutyWatch.class);

    private DutyWatch() {}

    /** Watches on a thread of its own until the server is closed. */
    static void start(Supplier<Optional<JournalLog>> journal, ServerProcess server, Path pauseFile) {
        Threads.virtual("mobula-duty-watch").start(() -> {
            String warned = "";
            boolean mustPause = true;
            for (; !server.isClosed(); LockSupport.parkNanos(INTERVAL.toNanos())) {
                try {
                    mustPause = mustPause && Files.exists(pauseFile);
                    boolean isRestored = mustPause;
                    server.setInCharge(journal.get()
                            .flatMap(JournalLog::leading)
                            .filter(replica -> isRestored
                                    || replica.anyProjectHasStreams(PREFIX)
                                    || replica.hasStreams(BackupStreams.SCHEDULE))
                            .isPresent());
                } catch (IOException | RuntimeException e) {
                    if (!server.isClosed() && !e.toString().equals(warned))
                        LOG.warn("Could not start the process that fires triggers: {}", e.toString());
                    warned = e.toString();
                }
            }
        });
    }
}
