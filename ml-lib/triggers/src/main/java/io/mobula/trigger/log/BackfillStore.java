package io.mobula.trigger.log;

import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.Transaction;
import io.mobula.run.duty.Duty;
import io.mobula.run.log.Counter;
import io.mobula.run.log.Streams;
import io.mobula.run.record.Field;
import io.mobula.run.record.Header;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.record.StoredRecord;
import io.mobula.run.refresh.RefreshStore;
import io.mobula.trigger.TriggerException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reads and stores backfills. Methods block. */
public record BackfillStore(RecordJournal journal) {
    public static final String KIND = "backfill";
    private static final String COUNTER = Streams.SETTING.of("backfill-number");
    private static final Duration KEPT = Duration.ofDays(30);

    /** The header of a backfill's duty, if a refresh does its work. Otherwise the duty has no header. */
    @StoredRecord(70)
    record DoneBy(@Field(1) String refresh) {}

    /** Stores a new backfill, and returns its id. */
    public String add(BackfillPlan plan, long nowMillis) {
        var facts = new StoredBackfill.Facts(plan.workflow(), plan.items().toString(), plan.total(), nowMillis);
        return journal.transact(change -> {
            String id = add(
                    change,
                    new BackfillHeader(facts, BackfillProgress.at(plan.items().start())));
            RecordJournal.append(change, Streams.BACKFILL.of(id), plan).setHeader(Duty.stream(KIND, id), new byte[0]);
            return id;
        });
    }

    /** Adds a backfill to the transaction that stores the refresh which does its work. Returns the backfill's id. */
    public String add(Transaction change, StoredBackfill.Facts facts, String refresh) {
        String id = add(change, new BackfillHeader(facts, BackfillProgress.at(0)));
        RecordJournal.setHeader(change, Duty.stream(KIND, id), new DoneBy(refresh));
        return id;
    }

    /** Gives the backfill its id, and deletes old ones that have ended. */
    private String add(Transaction change, BackfillHeader backfill) {
        Header<Counter> counter = journal.header(COUNTER, Counter.class);
        long number = Counter.last(counter) + 1;
        String id = KIND + "-" + number;
        counter.replace(change, new Counter(number));
        Header.absent(Streams.BACKFILL.of(id)).replace(change, backfill);
        for (StoredBackfill old : list())
            if (old.hasEnded() && backfill.facts().startedMillis() - old.facts().startedMillis() > KEPT.toMillis())
                change.delete(Streams.BACKFILL.of(old.id()));
        return id;
    }

    /** The id of the refresh that does the work of a backfill. Empty if it has a plan of its own, or has ended. */
    public Optional<String> refresh(String id) {
        return journal.header(Duty.stream(KIND, id), DoneBy.class).value().map(DoneBy::refresh);
    }

    public Optional<StoredBackfill> find(String id) {
        return StoredBackfill.of(journal.header(Streams.BACKFILL.of(id), BackfillHeader.class));
    }

    public StoredBackfill require(String id) {
        return find(id).orElseThrow(() -> new TriggerException(
                TriggerException.Code.BACKFILL_UNKNOWN,
                "There is no backfill '" + PrintableText.of(id) + "'. `mobula backfill` lists those that exist"));
    }

    public List<StoredBackfill> list() {
        return journal.headers(Streams.BACKFILL.of(), BackfillHeader.class).stream()
                .flatMap(header -> StoredBackfill.of(header).stream())
                .toList();
    }

    /** Empty if a refresh does the work. */
    public Optional<BackfillPlan> plan(String id) {
        return journal.record(Streams.BACKFILL.of(id), 0, BackfillPlan.class);
    }

    /** Replaces the progress, unless the backfill has changed since it was read. */
    public void update(StoredBackfill backfill, BackfillProgress next) {
        journal.commit(backfill.write(new Transaction(), next));
    }

    /** Starts no more runs. Does nothing if the backfill has ended. */
    public void cancel(String id) {
        refresh(id).ifPresent(new RefreshStore(journal)::cancel);
        journal.transact(change -> {
            StoredBackfill backfill = require(id);
            BackfillProgress next = backfill.progress().cancelled();
            return next.equals(backfill.progress()) ? change : backfill.write(change, next);
        });
    }
}
