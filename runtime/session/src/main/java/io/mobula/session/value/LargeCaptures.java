package io.mobula.session.value;

import io.mobula.api.spi.Body;
import io.mobula.core.message.Outcome;
import io.mobula.process.Cell;
import io.mobula.session.JobRuntime;
import io.mobula.session.stored.StoredValues;
import io.mobula.store.Pin;
import io.mobula.system.LazyLogger;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;

/** Makes captures known that are too large for a message, because each task stores and sends them anew. */
final class LargeCaptures {
    private static final Logger LOG = LazyLogger.of(EncodedPayloads.class);

    private final StoredValues store;
    private final ConcurrentHashMap<Object, Integer> timesByCode = new ConcurrentHashMap<>();

    LargeCaptures(StoredValues store) {
        this.store = store;
    }

    void warn(Body body, String task, long size) {
        if (timesByCode.merge(body.code(), 1, Integer::sum) != 2) return;
        LOG.warn(
                "Task {} brings {} bytes with each submit. If that is the same data each time, store it once with put(), and give the tasks its ref",
                task,
                "%,d".formatted(size));
    }

    /** Shows the stored captures of a task to the observer of this process. */
    void report(JobRuntime runtime, String task, Cell captures) {
        if (!(captures.outcome() instanceof Outcome.Stored stored)) return;
        Optional<Pin> pinned = store.objects().pin(stored.copy());
        if (pinned.isEmpty()) return;
        try (Pin pin = pinned.get()) {
            runtime.process().submitWatch().captured(runtime.root().job(), task, pin.bytes());
        }
    }
}
