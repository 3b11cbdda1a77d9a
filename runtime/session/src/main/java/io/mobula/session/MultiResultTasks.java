package io.mobula.session;

import io.mobula.api.ObjectRef;
import io.mobula.api.ObjectStream;
import io.mobula.api.StreamBuffer;
import io.mobula.api.StreamTask;
import io.mobula.api.Task;
import io.mobula.api.spi.Bodies;
import io.mobula.api.spi.Body;
import io.mobula.core.id.RefKey;
import io.mobula.core.id.TaskId;
import io.mobula.core.id.TaskId.ObjectKind;
import io.mobula.core.owner.OwnedStream.Replay;
import io.mobula.process.Cell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Submits tasks with more than one result: streams, and lists whose elements become objects. */
record MultiResultTasks(MobulaSession session) {
    <T> ObjectStream<T> stream(StreamTask<T> task, TaskSettings settings) {
        Body body = Body.of(new Bodies.Streamed<>(task, settings.buffer()));
        return stream(settings.buffer(), sink -> launch(body, settings.named(Body.of(task)), sink));
    }

    /** @param launch submits the task with the given consumer of its elements */
    <T> ObjectStream<T> stream(StreamBuffer buffer, Function<Submission.ElementSink, CellRef<Long>> launch) {
        return stream(buffer, Replay.CONTINUE, launch);
    }

    <T> ObjectStream<T> stream(
            StreamBuffer buffer, Replay replay, Function<Submission.ElementSink, CellRef<Long>> launch) {
        var queue = new AtomicReference<ElementQueue<T>>();
        var sink = new Submission.ElementSink(replay, (cell, _) -> {
            var elements = new ElementQueue<T>(session, cell.name(), buffer);
            queue.set(elements);
            return elements;
        });
        CellRef<Long> end = launch.apply(sink);
        return new StreamRef<>(end, queue.get());
    }

    <R extends @Nullable Object> List<ObjectRef<R>> many(
            int count, Task<? extends List<? extends R>> task, TaskSettings settings) {
        if (count < 1 || count > StreamBuffer.MOST_ELEMENTS) {
            throw new IllegalArgumentException("submitMany makes 1 to %,d results, not %,d: return one collection"
                    .formatted(StreamBuffer.MOST_ELEMENTS, count));
        }
        Body body = Body.of(new Bodies.Many<R>(task, count));
        var refs = new ArrayList<ObjectRef<R>>(count);
        var sink = new Submission.ElementSink(Replay.RESTART, (end, id) -> results(end, id, count, refs));
        var _ = launch(body, settings.named(Body.of(task)), sink);
        return List.copyOf(refs);
    }

    private <R extends @Nullable Object> ManyResults results(Cell end, TaskId id, int count, List<ObjectRef<R>> refs) {
        var cells = new ArrayList<Cell>(count);
        for (int i = 0; i < count; i++) {
            var key = new RefKey(id.object(ObjectKind.ELEMENT, i), end.owner, end.number);
            Cell cell = Cell.of(key, end.name() + "[" + i + "]");
            cell.waitsFor(List.of(end));
            cells.add(cell);
            refs.add(session.handle(cell));
        }
        var results = new ManyResults(session.runtime().process(), cells);
        end.onEnd(results::ended);
        return results;
    }

    private CellRef<Long> launch(Body body, TaskSettings settings, Submission.ElementSink sink) {
        return session.launch(body, settings, Optional.of(sink));
    }
}
