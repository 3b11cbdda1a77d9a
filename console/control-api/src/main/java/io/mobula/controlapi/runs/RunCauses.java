package io.mobula.controlapi.runs;

import io.mobula.api.spi.RunStorage;
import io.mobula.controlapi.operation.Texts;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StoredCause;
import io.mobula.trigger.log.TriggerStore;
import io.mobula.workflow.Cause;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;

/** Tells what has started each run, and for which time. Thread safety: any thread. */
final class RunCauses {
    private static final int MAX_KNOWN_RUNS = 10_000;

    record Starter(String kind, String name) {}

    /** The part of a cause that lists show. The whole one may have the body of a webhook, or many files. */
    private record Known(ZoneId zone, Optional<Starter> starter) {}

    private final RunStore store;
    private final RunStorage storage;
    private final RecentValues<RunSummary.Identity, Known> known = new RecentValues<>(MAX_KNOWN_RUNS);

    RunCauses(RunStore store, RunStorage storage) {
        this.store = store;
        this.storage = storage;
    }

    /** The time for which a schedule or a backfill has started the run, in its own zone. */
    Optional<OffsetDateTime> date(RunSummary run) {
        return TriggerStore.timeIn(run.identity().key()).map(time -> OffsetDateTime.ofInstant(time, of(run).zone()));
    }

    /** Empty if a person or a program has started the run. All other runs have keys. */
    Optional<Starter> starter(RunSummary run) {
        return run.identity().key().isEmpty() ? Optional.empty() : of(run).starter();
    }

    private Known of(RunSummary run) {
        return known.get(run.identity(), () -> read(run));
    }

    private Known read(RunSummary run) {
        StoredCause cause = store.commands(run.id()).ofType(RunCommand.Start.class).stream()
                .findFirst()
                .map(start -> StoredCause.of(start, storage))
                .orElse(StoredCause.NONE);
        String kind = cause.kind().equals(Cause.Kind.BACKFILL.name()) ? "backfill" : "trigger";
        return new Known(
                Optional.ofNullable(cause.details().get(StoredCause.ZONE))
                        .map(ZoneId::of)
                        .orElse(ZoneOffset.UTC),
                Texts.unlessEmpty(cause.source())
                        .map(name -> new Starter(kind, name))
                        .or(() ->
                                Optional.ofNullable(cause.details().get("run")).map(id -> new Starter("run", id))));
    }
}
