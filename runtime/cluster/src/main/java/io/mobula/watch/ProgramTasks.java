package io.mobula.watch;

import io.mobula.core.earlier.UnlistedNames;
import io.mobula.report.TaskCount;
import io.mobula.report.TaskPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/** Removes the unlisted calls from the answers of earlier releases, which ignore {@link WatchAsk.Filter#skipsUnlisted}. */
public final class ProgramTasks {
    private ProgramTasks() {}

    /**
     * Reads on until the page is full or the list ends.
     *
     * @param all returns at most the given number of rows after a position, with Mobula's own calls
     */
    public static WatchAnswer.Tasks read(
            BiFunction<TaskPosition, Integer, WatchAnswer.Tasks> all, TaskPosition after, int most) {
        var rows = new ArrayList<WatchAnswer.Listed>();
        TaskPosition from = after;
        int size = most;
        while (true) {
            WatchAnswer.Tasks part = all.apply(from, size);
            for (WatchAnswer.Listed listed : part.rows())
                if (rows.size() < most && !UnlistedNames.contains(listed.row().name())) rows.add(listed);
            List<TaskCount> counts = part.counts().stream()
                    .filter(count -> !UnlistedNames.contains(count.name()))
                    .toList();
            var found = new WatchAnswer.Tasks(rows, counts, part.silent());
            if (rows.size() == most || part.rows().size() < size) return found;
            from = part.rows().getLast().position();
            size = (int) Math.min(WatchAsk.MOST, most + part.total() - found.total());
        }
    }
}
