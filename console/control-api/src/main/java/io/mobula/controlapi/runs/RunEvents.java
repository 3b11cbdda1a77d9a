package io.mobula.controlapi.runs;

import io.mobula.controlapi.operation.ApiException;
import io.mobula.controlapi.operation.ApiRequest;
import io.mobula.controlapi.operation.Texts;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;

/** Answers one request for the feed of run events. */
record RunEvents(RunReader reader, RunFeed feed) {
    private static final int MAX_EVENTS = 1_000;

    RunEvents(RunReader reader) {
        this(reader, new RunFeed(RecordJournal.of(reader.client().storage())));
    }

    record EventJson(String run, String workflow, String state, Instant since, boolean deleted) {
        static EventJson of(RunFeed.Event event) {
            return new EventJson(
                    event.run().id(),
                    event.run().identity().workflow(),
                    Texts.word(event.run().state()),
                    Instant.ofEpochMilli(event.run().changedMillis()),
                    event.isDeletion());
        }
    }

    record Part(List<EventJson> events, long next, boolean more, boolean gap) {}

    Part read(ApiRequest request) throws InterruptedException, ExecutionException {
        Optional<Long> after = request.query("after").map(Long::parseLong);
        if (after.isEmpty()) return new Part(List.of(), feed.present(), false, false);
        if (after.get() > feed.present())
            throw ApiException.conflict("The feed has not reached " + after.get()
                    + ", so that cursor is of another journal. Ask without `after`.");
        Optional<String> workflow = request.query("workflow");
        long endNanos = System.nanoTime() + request.millis("waitMillis").toNanos();
        for (long cursor = after.get(); ; ) {
            Part part = read(cursor, workflow);
            long leftNanos = endNanos - System.nanoTime();
            if (!part.events().isEmpty() || part.gap() || leftNanos <= 0) return part;
            cursor = part.next();
            reader.awaitChange(cursor, List.of(Streams.RUN), List.of(), leftNanos);
        }
    }

    private Part read(long cursor, Optional<String> workflow) {
        RunFeed.Page page = feed.after(cursor, workflow);
        boolean gap =
                page.mayLackEnds(cursor, (name, _) -> workflow.map(name::equals).orElse(true));
        var events = new ArrayList<EventJson>();
        long last = cursor;
        for (RunFeed.Event event : page.events()) {
            if (events.size() >= MAX_EVENTS && event.transaction() > last) return new Part(events, last, true, gap);
            events.add(EventJson.of(event));
            last = event.transaction();
        }
        return new Part(events, page.cursor(), false, gap);
    }
}
