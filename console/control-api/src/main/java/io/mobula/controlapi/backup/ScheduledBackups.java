package io.mobula.controlapi.backup;

import io.mobula.api.Mobula;
import io.mobula.api.spi.ProjectName;
import io.mobula.backup.LiveBackup;
import io.mobula.controlapi.backup.BackupRecords.Plan;
import io.mobula.controlapi.backup.BackupRecords.Schedule;
import io.mobula.controlapi.backup.BackupRecords.Stored;
import io.mobula.run.log.ShortText;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the backup that is due. The server that is in charge of the cluster's duties calls it regularly.
 *
 * @param sessions returns the server's session of a project
 */
public record ScheduledBackups(Function<String, Mobula> sessions, InstantSource clock) {
    /** The time after which an attempt is repeated that has failed, or whose server has died. */
    private static final Duration RETRY = Duration.ofMinutes(10);

    private static final int MAX_FAILURE_CHARS = 1_000;
    private static final Logger LOG = LoggerFactory.getLogger(ScheduledBackups.class);

    /** Blocks while the backup is made. Times that were missed are made up for by one backup. */
    public void makeIfDue() {
        Mobula session = sessions.apply(ProjectName.DEFAULT.text());
        BackupRecords records = BackupRecords.of(session);
        Optional<Stored> claimed = new BackupRecords(records.journal().monotonic())
                .schedule()
                .filter(stored -> !stored.schedule().due().isAfter(clock.instant()))
                .flatMap(stored -> records.replace(
                        stored,
                        retry(stored.schedule().plan(), stored.schedule().failure())));
        if (claimed.isEmpty()) return;
        Plan plan = claimed.get().schedule().plan();
        Optional<String> failure = attempt(session, plan).map(reason -> ShortText.of(reason, MAX_FAILURE_CHARS));
        failure.ifPresent(reason ->
                LOG.warn("The backup to {} has failed: {}", plan.location().folder(), reason));
        var _ = records.replace(
                claimed.get(),
                failure.isPresent() ? retry(plan, failure) : new Schedule(plan, plan.next(clock.instant()), failure));
    }

    private Schedule retry(Plan plan, Optional<String> failure) {
        Instant now = clock.instant();
        return new Schedule(plan, Collections.min(List.of(now.plus(RETRY), plan.next(now))), failure);
    }

    /** Returns the reason of a failure. Old backups are deleted only after a success. */
    private Optional<String> attempt(Mobula session, Plan plan) {
        try {
            Backups store = plan.location()
                    .open(name ->
                            sessions.apply(plan.project()).secrets().read(name).reveal());
            BackupName name = new BackupWriter(session, store)
                    .write(BackupName.Kind.SCHEDULED, LiveBackup.IfLost.FAIL)
                    .name();
            for (String old : name.superseded(store.sizes().keySet(), plan.keep())) store.delete(old);
            return Optional.empty();
        } catch (IOException failure) {
            return Optional.of(BackupFailures.reason(failure));
        } catch (RuntimeException failure) {
            return Optional.of(Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
        }
    }
}
