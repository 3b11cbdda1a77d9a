package io.mobula.run.refresh;

import io.mobula.run.log.RecordReader;
import io.mobula.run.log.RecordWriter;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The part of a refresh that changes. Its size does not grow with the number of jobs. For one thread. */
public final class RefreshProgress {
    private static final int MAX_PROBLEMS = 10;

    /** The order is stored. */
    public enum State {
        RUNNING,
        SUCCEEDED,
        FAILED,
        CANCELLED
    }

    /** The end of a job. The order is stored. */
    public enum Outcome {
        MADE,
        /** It was fresh when its turn came. */
        UNCHANGED,
        FAILED,
        /** An input is missing or blocked. */
        LEFT_OUT;

        boolean isFresh() {
            return this == MADE || this == UNCHANGED;
        }
    }

    /** @param isOwn false if another refresh has started the run */
    public record Running(String job, String run, boolean isOwn) {}

    public final String subject;
    public final long startedMillis;
    public final List<Running> running = new ArrayList<>();
    /** About the first jobs that have failed or were left out. */
    public final List<String> problems = new ArrayList<>();

    private final Map<Outcome, Integer> counts = new EnumMap<>(Outcome.class);
    State state = State.RUNNING;
    int total;
    String note = "";

    RefreshProgress(String subject, long startedMillis, int total) {
        this.subject = subject;
        this.startedMillis = startedMillis;
        this.total = total;
    }

    public State state() {
        return state;
    }

    public int total() {
        return total;
    }

    /** The reason why no run can start at the moment, or why the refresh has stopped; may be empty. */
    public String note() {
        return note;
    }

    public int count(Outcome outcome) {
        return counts.getOrDefault(outcome, 0);
    }

    int done() {
        return counts.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** @param problem empty for a job that is fresh */
    void add(Outcome outcome, String problem) {
        counts.merge(outcome, 1, Integer::sum);
        if (outcome == Outcome.FAILED) problems.add(Math.min(count(outcome) - 1, problems.size()), problem);
        else if (!outcome.isFresh()) problems.add(problem);
        if (problems.size() > MAX_PROBLEMS) problems.removeLast();
    }

    byte[] toBytes() {
        var out = new RecordWriter().text(subject).number(startedMillis).number(total);
        out.constant(state).text(note).list(problems, RecordWriter::text);
        for (Outcome outcome : Outcome.values()) out.number(count(outcome));
        return out.list(running, (_, one) -> out.text(one.job).text(one.run).flag(one.isOwn))
                .toBytes();
    }

    static RefreshProgress read(byte[] header) {
        var in = new RecordReader(header);
        var progress = new RefreshProgress(in.text(), in.number(), in.smallNumber());
        progress.state = in.constant(State.values());
        progress.note = in.text();
        progress.problems.addAll(in.list(RecordReader::text));
        for (Outcome outcome : Outcome.values()) progress.counts.put(outcome, in.smallNumber());
        progress.running.addAll(in.list(_ -> new Running(in.text(), in.text(), in.flag())));
        return progress;
    }
}
