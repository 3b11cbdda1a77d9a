package io.mobula.run.refresh;

import io.mobula.api.spi.Transaction;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.duty.Duty;
import io.mobula.run.log.Counter;
import io.mobula.run.log.RunId;
import io.mobula.run.log.Streams;
import io.mobula.run.record.Field;
import io.mobula.run.record.Header;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.record.StoredRecord;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Reads and stores refreshes. Methods block. */
public record RefreshStore(RecordJournal journal) {
    static final String KIND = "refresh";
    private static final String COUNTER = Streams.SETTING.of("refresh-number");
    private static final int KEPT = 200;
    /** A trigger or a backfill still reads the end of its refresh, however many others have followed. */
    private static final Duration MIN_KEPT = Duration.ofHours(2);

    private static final int MAX_DELETES = 1_000;

    /** The index of the first {@link JobEnd} in the stream of a refresh. The request comes before it. */
    static final long FIRST_END = 1;

    @StoredRecord(73)
    record JobEnd(@Field(1) String job, @Field(2) RefreshProgress.Outcome outcome) {}

    /** A refresh as it was read. */
    public record Stored(String id, RefreshProgress progress, Header<RefreshProgress> header) {
        private static Optional<Stored> of(Header<RefreshProgress> header) {
            String id = header.stream().substring(Streams.REFRESH.of().length());
            return header.value().map(progress -> new Stored(id, progress, header));
        }

        /** Differs after each change. */
        public long version() {
            return header.version();
        }

        public boolean hasEnded() {
            return progress.hasEnded();
        }

        /** Adds the replacement of the progress to a transaction, which then commits only if nobody else has changed it. */
        Transaction write(Transaction change, RefreshProgress next) {
            header.replace(change, next);
            return next.hasEnded() ? change.delete(Duty.stream(KIND, id)) : change;
        }
    }

    /** Throws {@link IllegalArgumentException} if a workflow of the plan cannot be started, or refuses its input. */
    public static void checkStartable(RunClient client, RefreshPlan plan) {
        plan.checkOneInput();
        var workflows = new RegisteredWorkflows(client);
        for (String name :
                plan.jobs().stream().map(RefreshJob::workflow).distinct().toList()) {
            var _ = workflows.requireStartable(name);
            workflows.checkInput(name, plan.inputJson(name));
        }
    }

    /**
     * Adds a new refresh to a transaction, and the deletion of old ones. Returns the id that it has if that commits.
     *
     * @param leftOut the ids of jobs that must not run, because they have just failed
     */
    public String add(Transaction change, RefreshRequest request, RefreshPlan plan, Set<String> leftOut) {
        plan.reader().recordFindings(); // the worker reads only records
        long nowMillis = plan.reader().nowMillis();
        Header<Counter> counter = journal.header(COUNTER, Counter.class);
        long number = Counter.last(counter) + 1;
        String id = KIND + "-" + number;
        counter.replace(change, new Counter(number));
        var progress = RefreshProgress.begin(
                request.toString(),
                nowMillis,
                plan.jobs().size(),
                plan.reader().uncheckedNote().stream().toList());
        Header.absent(stream(id)).replace(change, progress);
        if (!progress.hasEnded()) change.setHeader(Duty.stream(KIND, id), new byte[0]);
        RecordJournal.append(change, stream(id), request);
        for (String job : leftOut)
            RecordJournal.append(change, stream(id), new JobEnd(job, RefreshProgress.Outcome.FAILED));
        list().stream()
                .skip(KEPT)
                .filter(old -> old.hasEnded() && nowMillis - old.progress.startedMillis() > MIN_KEPT.toMillis())
                .limit(MAX_DELETES)
                .forEach(old -> change.delete(stream(old.id)));
        return id;
    }

    public Optional<Stored> find(String id) {
        return Stored.of(journal.header(stream(id), RefreshProgress.class));
    }

    /** The newest first. */
    public List<Stored> list() {
        return journal.headers(Streams.REFRESH.of(), RefreshProgress.class).stream()
                .flatMap(header -> Stored.of(header).stream())
                .sorted(Comparator.comparingLong((Stored one) -> -Long.parseLong(one.id.substring(KIND.length() + 1))))
                .toList();
    }

    /** Starts no more runs. Does nothing if the refresh has ended. */
    public void cancel(String id) {
        update(id, RefreshProgress::cancelled);
    }

    /** Changes the newest progress. Does nothing if the refresh is deleted. */
    void update(String id, UnaryOperator<RefreshProgress> how) {
        journal.transact(change -> {
            Stored refresh = find(id).orElse(null);
            if (refresh == null) return change;
            RefreshProgress next = how.apply(refresh.progress);
            return next.equals(refresh.progress) ? change : refresh.write(change, next);
        });
    }

    /** The ids of the jobs that have failed, also those that it has left out for an earlier failure. */
    public Set<String> failedJobs(String id) {
        var failed = new HashSet<String>();
        journal.read(stream(id), FIRST_END, JobEnd.class, end -> {
            if (end.outcome == RefreshProgress.Outcome.FAILED) failed.add(end.job);
        });
        return failed;
    }

    RefreshRequest request(String id) {
        return journal.record(stream(id), 0, RefreshRequest.class).orElseThrow();
    }

    /** Names the run that a refresh has started for this job. That run may have ended. */
    Header<RunId> claim(String job) {
        return journal.header(Streams.REFRESH_CLAIM.of(job), RunId.class);
    }

    public static String stream(String id) {
        return Streams.REFRESH.of(id);
    }
}
