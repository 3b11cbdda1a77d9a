package io.mobula.run.refresh;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Transaction;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.duty.Duty;
import io.mobula.run.log.RecordReader;
import io.mobula.run.log.RecordWriter;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Reads and stores refreshes. Methods block. */
public record RefreshStore(RecordJournal journal) {
    static final String KIND = "refresh";

    private static final String COUNTER = Streams.SETTING.of("refresh-number");
    private static final int KEPT = 200;
    /** A trigger or a backfill still reads the end of its refresh, however many others have followed. */
    private static final Duration MIN_KEPT = Duration.ofHours(2);

    private static final int MAX_DELETES = 1_000;

    /** A refresh as it was read. */
    public record Stored(String id, RefreshProgress progress, long version) {
        public boolean hasEnded() {
            return progress.state != RefreshProgress.State.RUNNING;
        }

        /** Adds the changed progress to a transaction, which then commits only if nobody else has changed it. */
        Transaction write(Transaction change) {
            change.expect(stream(id), version).setHeader(stream(id), progress.toBytes());
            return hasEnded() ? change.delete(Duty.stream(KIND, id)) : change;
        }
    }

    /** Throws {@link IllegalArgumentException} if a workflow of the plan cannot be started, or refuses its input. */
    public static void checkStartable(RunClient client, RefreshPlan plan) {
        var workflows = new RegisteredWorkflows(client);
        for (String name :
                plan.jobs().stream().map(RefreshJob::workflow).distinct().toList()) {
            var _ = workflows.requireStartable(name);
            workflows.checkInput(name, plan.inputJson(name));
        }
    }

    /**
     * Tries once to store a new refresh together with other changes, and deletes old ones. Returns its id; empty if nothing
     * has changed, because a version is outdated.
     *
     * @param leftOut the ids of jobs that must not run, because they have just failed
     * @param otherChanges gets the id
     */
    public Optional<String> tryAdd(
            RefreshRequest request, RefreshPlan plan, Set<String> leftOut, Function<String, Transaction> otherChanges) {
        long nowMillis = plan.reader().nowMillis();
        Optional<Journal.Stream> counter = journal.find(COUNTER);
        long number = 1
                + counter.map(stream -> new RecordReader(stream.header()).number())
                        .orElse(0L);
        String id = KIND + "-" + number;
        var progress =
                new RefreshProgress(request.toString(), nowMillis, plan.jobs().size());
        var change = new Transaction()
                .expect(COUNTER, counter.map(Journal.Stream::version).orElse(Journal.ABSENT))
                .setHeader(COUNTER, new RecordWriter().number(number).toBytes());
        if (plan.jobs().isEmpty()) progress.state = RefreshProgress.State.SUCCEEDED;
        else change.setHeader(Duty.stream(KIND, id), new byte[0]);
        var first = new RecordWriter();
        request.write(first);
        new Stored(id, progress, Journal.ABSENT).write(change).append(stream(id), first.toBytes());
        leftOut.forEach(job -> addEnd(change, id, job, RefreshProgress.Outcome.FAILED));
        list().stream()
                .skip(KEPT)
                .filter(old -> old.hasEnded() && nowMillis - old.progress.startedMillis > MIN_KEPT.toMillis())
                .limit(MAX_DELETES)
                .forEach(old -> change.delete(stream(old.id)));
        otherChanges.apply(id).parts().forEach(change::add);
        return new RunStore(journal).commit(change).isPresent() ? Optional.of(id) : Optional.empty();
    }

    public Optional<Stored> find(String id) {
        return journal.find(stream(id)).map(RefreshStore::stored);
    }

    /** The newest first. */
    public List<Stored> list() {
        return journal.listAll(Streams.REFRESH.of()).stream()
                .map(RefreshStore::stored)
                .sorted(Comparator.comparingLong((Stored one) -> -Long.parseLong(one.id.substring(KIND.length() + 1))))
                .toList();
    }

    /** Starts no more runs. Does nothing if the refresh has ended. */
    public void cancel(String id) {
        for (var found = find(id); found.isPresent() && !found.get().hasEnded(); found = find(id)) {
            found.get().progress.state = RefreshProgress.State.CANCELLED;
            new RunStore(journal).commit(found.get().write(new Transaction()));
        }
    }

    /** The ids of the jobs that have failed, also those that it has left out for an earlier failure. */
    public Set<String> failedJobs(String id) {
        var failed = new HashSet<String>();
        var _ = readEnds(id, 1, (job, outcome) -> {
            if (outcome == RefreshProgress.Outcome.FAILED) failed.add(job);
        });
        return failed;
    }

    RefreshRequest request(String id) {
        return RefreshRequest.read(new RecordReader(journal.read(stream(id), 0).getFirst()));
    }

    static void addEnd(Transaction change, String id, String job, RefreshProgress.Outcome outcome) {
        change.append(stream(id), new RecordWriter().text(job).constant(outcome).toBytes());
    }

    /** Reads the ends of jobs from this record on, and returns the index of the next. The first has the index 1. */
    long readEnds(String id, long from, BiConsumer<String, RefreshProgress.Outcome> each) {
        return new RunStore(journal).read(stream(id), from, record -> {
            var in = new RecordReader(record);
            each.accept(in.text(), in.constant(RefreshProgress.Outcome.values()));
        });
    }

    public static String stream(String id) {
        return Streams.REFRESH.of(id);
    }

    private static Stored stored(Journal.Stream stream) {
        return new Stored(Streams.lastPart(stream), RefreshProgress.read(stream.header()), stream.version());
    }
}
