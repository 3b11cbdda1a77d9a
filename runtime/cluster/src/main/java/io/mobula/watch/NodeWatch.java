package io.mobula.watch;

import io.mobula.process.LocalProcess;
import io.mobula.report.Span;
import io.mobula.store.ObjectStore;
import java.util.HashMap;
import java.util.List;

/** Answers questions about the tasks, objects and events of this node. Thread safety: any thread. */
public record NodeWatch(String node, EventLog events, SpanRing spans, LocalProcess process, ObjectStore store) {
    public WatchAnswer answer(WatchAsk ask) {
        return switch (ask) {
            case WatchAsk.Tasks tasks -> TaskRows.of(node, tasks, process, spans);
            case WatchAsk.Objects(int most) ->
                new WatchAnswer.Objects(
                        TaskRows.objects(node, store.largest(Math.min(most, WatchAsk.MOST))),
                        store.stats().objects());
            case WatchAsk.Events(long after, long since, int most) ->
                new WatchAnswer.Events(events.after(after, since, Math.min(most, WatchAsk.MOST)), events.last());
            case WatchAsk.Spans(int most) -> spans(most);
            case WatchAsk.ResourceUsers _ ->
                new WatchAnswer.ResourceUsers(process.reports().resourceUsers());
            case WatchAsk.Clock _ -> new WatchAnswer.Clock(TaskRows.micros());
        };
    }

    private WatchAnswer spans(int most) {
        var threads = new HashMap<Long, String>();
        List<Span> latest = spans.latest(most, threads);
        return new WatchAnswer.Spans(latest, threads, TaskRows.Now.read().zeroMicros(), spans.added());
    }
}
