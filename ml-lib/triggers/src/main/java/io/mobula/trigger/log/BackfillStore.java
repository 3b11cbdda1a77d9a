package io.mobula.trigger.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.Transaction;
import io.mobula.run.duty.Duty;
import io.mobula.run.log.RecordReader;
import io.mobula.run.log.RecordWriter;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import io.mobula.trigger.TriggerException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reads and stores backfills. Methods block. */
public record BackfillStore(RecordJournal journal) {
    public static final String KIND = "backfill";

    private static final String COUNTER = Streams.SETTING.of("backfill-number");
    private static final Duration KEPT = Duration.ofDays(30);

    /** Stores a new backfill, returns its id, and deletes old ones that have ended. */
    public String add(BackfillPlan plan, long nowMillis) {
        while (true) {
            long number = nextNumber();
            var facts = new StoredBackfill.Facts(plan.workflow(), plan.items().toString(), plan.total(), nowMillis);
            Transaction change = addition(
                            number, facts, BackfillProgress.at(plan.items().start()))
                    .append(Streams.BACKFILL.of(id(number)), plan.toBytes());
            if (new RunStore(journal).commit(change).isPresent()) return id(number);
        }
    }

    public long nextNumber() {
        return 1
                + journal.find(COUNTER)
                        .map(stream -> new RecordReader(stream.header()).number())
                        .orElse(0L);
    }

    public static String id(long number) {
        return KIND + "-" + number;
    }

    /** A transaction that stores a backfill which has no plan, because this refresh does its work. */
    public Transaction addition(long number, StoredBackfill.Facts facts, String refresh) {
        return addition(number, facts, BackfillProgress.at(0))
                .setHeader(Duty.stream(KIND, id(number)), refresh.getBytes(UTF_8));
    }

    private Transaction addition(long number, StoredBackfill.Facts facts, BackfillProgress progress) {
        Transaction change = new StoredBackfill(id(number), facts, progress, Journal.ABSENT)
                .write(progress)
                .setHeader(Duty.stream(KIND, id(number)), new byte[0])
                .setHeader(COUNTER, new RecordWriter().number(number).toBytes());
        for (StoredBackfill old : list())
            if (old.hasEnded() && facts.startedMillis() - old.facts().startedMillis() > KEPT.toMillis())
                change.delete(Streams.BACKFILL.of(old.id()));
        return change;
    }

    /** The id of the refresh that does the work of a backfill. Empty if it has a plan of its own, or has ended. */
    public Optional<String> refresh(String id) {
        return journal.find(Duty.stream(KIND, id))
                .map(stream -> new String(stream.header(), UTF_8))
                .filter(text -> !text.isEmpty());
    }

    public Optional<StoredBackfill> find(String id) {
        return journal.find(Streams.BACKFILL.of(id)).map(StoredBackfill::read);
    }

    public StoredBackfill require(String id) {
        return find(id).orElseThrow(() -> new TriggerException(
                TriggerException.Code.BACKFILL_UNKNOWN,
                "There is no backfill '" + PrintableText.of(id) + "'. `mobula backfill` lists those that exist"));
    }

    public List<StoredBackfill> list() {
        return journal.listAll(Streams.BACKFILL.of()).stream()
                .map(StoredBackfill::read)
                .toList();
    }

    public BackfillPlan plan(String id) {
        return findPlan(id).orElseThrow();
    }

    /** Empty if a refresh does the work, or the backfill has been deleted. */
    public Optional<BackfillPlan> findPlan(String id) {
        return journal.read(Streams.BACKFILL.of(id), 0).stream().findFirst().map(BackfillPlan::read);
    }

    /** Replaces the progress. Returns false if the backfill has changed since it was read. */
    @CanIgnoreReturnValue
    public boolean update(StoredBackfill backfill, BackfillProgress next) {
        return new RunStore(journal).commit(backfill.write(next)).isPresent();
    }
}
