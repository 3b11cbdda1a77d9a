package io.mobula.python.train;

import io.mobula.python.PythonValue;
import io.mobula.python.protocol.Asks;
import io.mobula.python.values.Received;
import io.mobula.python.values.Writable;
import io.mobula.train.Worker;
import io.mobula.train.group.ComparedState;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Passes the reports of a Python rank to its {@link Worker}, and gives it the checkpoint. */
final class RankAsks implements Asks {
    private final Worker worker;
    private @Nullable PythonValue reported;

    RankAsks(Worker worker) {
        this.worker = worker;
    }

    @Override
    @SuppressWarnings("unchecked") // the Python side sends the keyword arguments of report
    public @Nullable Object answer(String kind, List<Received> values) {
        if (kind.equals("should_checkpoint")) return worker.shouldCheckpoint();
        if (kind.equals("checkpoint"))
            return worker.checkpoint(PythonValue.class).map(Writable::new).orElse(null);
        var metrics = (Map<String, ?>) Objects.requireNonNull(values.getFirst().value());
        if (values.size() == 1) worker.report(metrics);
        else {
            reported = (PythonValue) Objects.requireNonNull(values.get(1).value());
            worker.report(
                    metrics,
                    values.size() == 2
                            ? reported
                            : new ComparedState(reported, values.get(2).as(Long.class)));
        }
        return null;
    }

    /** The checkpoint that this rank has reported last, or else the one from which it has started. */
    Optional<PythonValue> newestCheckpoint() {
        return Optional.ofNullable(reported).or(() -> worker.checkpoint(PythonValue.class));
    }
}
