package io.mobula.train;

import io.mobula.train.data.Dataset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Counts the rows that a rank reads from each data set in one step. A step that reads none keeps the earlier numbers. */
final class RowCounts {
    private final Map<Dataset<?>, Long> rows = new LinkedHashMap<>();
    private boolean isReported;

    void add(Dataset<?> data, long more) {
        if (isReported) rows.clear();
        isReported = false;
        rows.merge(data, more, Long::sum);
    }

    /** Ends the step. The numbers have the order in which the loop began to read the data sets. */
    List<Long> report() {
        isReported = true;
        return List.copyOf(rows.values());
    }
}
