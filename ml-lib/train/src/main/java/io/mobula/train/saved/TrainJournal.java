package io.mobula.train.saved;

import io.mobula.api.spi.Transaction;
import io.mobula.run.RunLease;
import io.mobula.run.log.RunData;
import io.mobula.run.log.Value;
import io.mobula.run.reads.SeenFiles;
import io.mobula.train.Progress;
import io.mobula.train.Report;
import io.mobula.train.Result;
import java.util.Objects;

/** Writes the entries of a {@link TrainLog}. Each is on disk when the method returns. Only for the thread that leads the run. */
public final class TrainJournal {
    public final RunLease lease;
    /** The entries of earlier leaders. */
    public final TrainLog earlier;

    private final String name;
    private long committedStep;

    public TrainJournal(String name, RunLease lease, TrainLog earlier) {
        this.name = name;
        this.lease = lease;
        this.earlier = earlier;
    }

    public void started(Progress.Started event) {
        write(new TrainEntry.Started(event.attempt(), event.fromStep(), event.nodes()));
    }

    public void attemptFailed(Progress.AttemptFailed event) {
        write(new TrainEntry.AttemptFailed(event.attempt(), event.cause()));
    }

    public void resizing(String reason) {
        write(new TrainEntry.Resizing(reason));
    }

    /** Saves a report together with the encoded checkpoint of rank 0. */
    public void committed(Report report, RunCheckpoints.Saved checkpoint) {
        var change = new Transaction();
        Value saved = save(Objects.requireNonNull(checkpoint.parts().get(0)), "checkpoint");
        lease.data().put(change, TrainLog.CHECKPOINT, new RunData.Checkpoint(report.step(), saved));
        write(change, new TrainEntry.Committed(report.step(), save(report.metrics(), "metrics")));
        committedStep = report.step();
    }

    /** Adds the files to the fingerprint of the newest loop. */
    public void seen(SeenFiles files) {
        TrainedWith before = TrainedWith.of(lease.data());
        TrainedWith after = before.and(files);
        if (after.equals(before)) return;
        var change = new Transaction();
        after.saveIn(lease.data(), change);
        write(name, lease, change);
    }

    public void reported(Report report) {
        if (report.step() != committedStep)
            write(new TrainEntry.Reported(report.step(), save(report.metrics(), "metrics")));
    }

    public void finished(Result<?> result) {
        write(new TrainEntry.Finished(result.restarts(), save(result.values(), "result")));
    }

    private Value save(Object value, String noun) {
        return earlier.values.save(value, "the " + noun + " of " + lease.data().id());
    }

    private void write(TrainEntry entry) {
        write(new Transaction(), entry);
    }

    private void write(Transaction change, TrainEntry entry) {
        lease.data().append(change, entry);
        write(name, lease, change);
    }

    public static void write(String name, RunLease lease, Transaction change) {
        if (!lease.write(change))
            throw new IllegalStateException(
                    "Training run " + name
                            + " cannot continue here: its session was closed, or another program has resumed or deleted it. Start it again with resume()");
    }
}
