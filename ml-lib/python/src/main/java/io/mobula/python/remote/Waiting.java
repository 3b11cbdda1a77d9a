package io.mobula.python.remote;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.python.protocol.Asks;
import io.mobula.python.protocol.HeldObjects;
import io.mobula.python.values.Held;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;

/** Python's {@code get} and {@code wait}. In their lists, an exception stands for a task that could not be submitted. */
record Waiting(Mobula session, HeldObjects held) {

    private static final Duration FAILURE_CHECK_PAUSE = Duration.ofMillis(200);
    private static final int REFS_PER_PAUSE = 10_000;
    private static final int REFS_PER_WAKE_UP = 64;

    Asks.Values get(List<Object> named, Duration limit) {
        long endNanos = System.nanoTime() + limit.toNanos();
        var refs = new ArrayList<ObjectRef<Pickled>>(named.size());
        for (Object ref : named) refs.add(Held.usable(ref));
        var read = new ArrayList<Pickled>(refs.size());
        try {
            for (ObjectRef<Pickled> ref : refs) {
                if (read.size() + 1 < refs.size() && ref.state() == Future.State.RUNNING)
                    awaitFirst(refs.subList(read.size(), refs.size()), endNanos);
                read.add(ref.get(Duration.ofNanos(Math.max(0, endNanos - System.nanoTime()))));
            }
        } catch (RuntimeException failure) {
            read.forEach(held::discard);
            throw failure;
        }
        return new Asks.Values(held.giveAll(read));
    }

    /** Waits for the first ref, and in a long list for more. Throws if any ref fails meanwhile, because the first task may wait for that one for ever. */
    private void awaitFirst(List<ObjectRef<Pickled>> refs, long endNanos) {
        Duration pause = FAILURE_CHECK_PAUSE.multipliedBy(1 + refs.size() / REFS_PER_PAUSE);
        List<ObjectRef<Pickled>> first = refs.subList(0, refs.size() > REFS_PER_WAKE_UP ? REFS_PER_WAKE_UP : 1);
        while (endNanos - System.nanoTime() > pause.toNanos()
                && session.await(first, first.size(), pause).ready().size() < first.size()) {
            session.getAll(session.await(refs, refs.size(), Duration.ZERO).ready().stream()
                    .filter(ref -> ref.state() != Future.State.SUCCESS)
                    .toList());
        }
    }

    /** Returns the positions of all refs that have ended, which may be more than the count. */
    List<Integer> await(List<Object> refs, int count, Duration limit, boolean fetches) {
        var open = new ArrayList<ObjectRef<?>>();
        for (Object ref : refs) if (!Orders.hasEnded(ref)) open.add((ObjectRef<?>) ref);
        int missing = count - (refs.size() - open.size());
        if (missing > 0) {
            var _ = session.await(open, missing, limit);
        }
        var ended = new ArrayList<Integer>();
        for (int position = 0; position < refs.size(); position++)
            if (Orders.hasEnded(refs.get(position))) ended.add(position);
        if (fetches) ended.stream().limit(count).map(refs::get).forEach(this::fetch);
        return ended;
    }

    private void fetch(Object ref) {
        if (!(ref instanceof ObjectRef<?> made)) return;
        var _ = made.toCompletableFuture().thenAccept(value -> {
            if (value instanceof Pickled unused) held.discard(unused);
        });
    }
}
