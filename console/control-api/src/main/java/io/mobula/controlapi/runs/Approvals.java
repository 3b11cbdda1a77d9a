package io.mobula.controlapi.runs;

import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.ValueOutline;
import io.mobula.controlapi.runs.StepSnapshot.Row;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepKind;
import io.mobula.run.log.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the answers of approvals, which are the signals that take true or false. Both answers let the step succeed. */
record Approvals(RunStorage storage) {
    /** No saved boolean is larger. */
    private static final int MAX_BYTES = 16;

    private static final ValueOutline.Limits ONE_VALUE = new ValueOutline.Limits(1, 1, 1);

    /** Whether an index of steps must keep this result. */
    static boolean mayBeAnswer(StepKind kind, Value result) {
        return kind == StepKind.SIGNAL && !result.isList() && result.sizeBytes() > 0 && result.sizeBytes() <= MAX_BYTES;
    }

    Optional<String> answer(Row row) {
        if (row.step().history().last() instanceof RunEvent.Succeeded end
                && mayBeAnswer(row.step().history().kind(), end.value())
                && storage.outline(end.value().saved(), ONE_VALUE).data() instanceof Boolean isApproved)
            return Optional.of(isApproved ? "approved" : "rejected");
        return Optional.empty();
    }

    /** The number of steps with each answer; empty if none has one. */
    Optional<Map<String, Integer>> count(List<Row> rows) {
        var counts = new TreeMap<String, Integer>();
        for (Row row : rows) answer(row).ifPresent(answer -> counts.merge(answer, 1, Integer::sum));
        return counts.isEmpty() ? Optional.empty() : Optional.of(counts);
    }
}
