package io.mobula.python.tune;

import io.mobula.python.PythonValue;
import io.mobula.python.worker.Asks;
import io.mobula.python.worker.Received;
import io.mobula.python.worker.Writable;
import io.mobula.tune.Trial;
import io.mobula.tune.TrialStopped;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/** Answers the methods of Python's {@code mobula.Trial}. Only for the thread of the trial. */
final class TrialAsks implements Asks {
    private final Trial<Map<String, Object>> trial;
    private final ObjIntConsumer<Map<String, Object>> listener;
    private @Nullable TrialStopped stopped;

    /** @param listener gets each report that has counted, with its iteration from 1 */
    TrialAsks(Trial<Map<String, Object>> trial, ObjIntConsumer<Map<String, Object>> listener) {
        this.trial = trial;
        this.listener = listener;
    }

    Map<String, Object> facts() {
        return Map.of(
                "id", trial.id(), "attempt", trial.attempt(), "repeat", trial.repeat(), "iteration", trial.iteration());
    }

    /** The answer to a report is the reason for which the trial must end, or null. */
    @Override
    public @Nullable Object answer(String kind, List<Received> values) {
        try {
            switch (kind) {
                case "checkpoint" -> {
                    return trial.checkpoint(PythonValue.class)
                            .map(Writable::new)
                            .orElse(null);
                }
                case "report" -> report(values);
                case "add_checkpoint" -> trial.addCheckpoint(values.getFirst().as(PythonValue.class));
                default -> throw new IllegalStateException("'" + kind + "' does not work in a trial of a sweep");
            }
            return null;
        } catch (TrialStopped stop) {
            stopped = stop;
            return stop.getMessage();
        }
    }

    private void report(List<Received> values) {
        @SuppressWarnings("unchecked") // Python has checked the keys
        var metrics =
                (Map<String, Object>) Objects.requireNonNull(values.getFirst().value());
        int before = trial.iteration();
        try {
            if (values.size() == 1) trial.report(metrics);
            else trial.report(metrics, values.getLast().as(PythonValue.class));
        } finally {
            if (trial.iteration() > before) listener.accept(metrics, trial.iteration());
        }
    }

    void throwIfStopped() {
        if (stopped != null) throw stopped;
    }
}
