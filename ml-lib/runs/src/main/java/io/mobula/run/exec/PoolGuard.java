package io.mobula.run.exec;

import io.mobula.api.Priority;
import io.mobula.run.core.AttemptId;
import io.mobula.run.core.PoolQueue;
import io.mobula.run.log.PoolShares;
import io.mobula.run.log.PoolTicket;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.Value;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Holds the slot of a pool while steps run. The slot is an entry in the history, so it ends with its step or run. */
final class PoolGuard {
    private PoolGuard() {}

    /**
     * Runs the body with a slot. With a limit for each key, the step first takes one of the slots of its key.
     *
     * @param owner the path under which the wait is shown
     */
    static <T extends @Nullable Object> T around(
            Scope scope, String owner, Pools.Limit limit, Function<Scope, T> body) {
        if (scope.pools.contains(limit.name())) return body.apply(scope);
        Priority priority = scope.options.priority().orElse(Priority.NORMAL);
        String key = scope.options.poolKey().orElse("");
        Supplier<T> inPool = () -> withSlot(
                scope,
                owner + "!pool",
                new PoolTicket(limit.name(), priority, key, false),
                limit.size(),
                () -> body.apply(scope.holding(limit.name())));
        if (limit.slotsPerKey().isEmpty()) return inPool.get();
        return withSlot(
                scope,
                owner + "!key",
                new PoolTicket(limit.name(), priority, key, true),
                new PoolShares.Size(limit.slotsPerKey().getAsInt(), Duration.ZERO),
                inPool);
    }

    private static <T extends @Nullable Object> T withSlot(
            Scope scope, String path, PoolTicket ticket, PoolShares.Size size, Supplier<T> body) {
        LiveRun run = scope.run;
        if (Guards.onlyReplays(scope, path)) return body.get();
        StepHistory entry = scope.open(path, RunEvent.Step.ofPool(ticket));
        if (entry.hasEnded() || run.replay.isDry()) return body.get();
        AttemptId holder = run.attempt(entry);
        try {
            if (!run.slots.containsKey(holder)) {
                boolean lostSlot = entry.last() instanceof RunEvent.Running;
                if (lostSlot) run.writer.append(entry.began());
                var place = new PoolQueue.Place(scope.options.rank(), ticket.key(), entry.firstMillis());
                if (acquire(scope, new Pools.Claim(ticket.countedPool(), size, place), holder))
                    run.writer.append(new RunEvent.Running(path, run.program, run.now()));
                // After a cancel, the body is entered without a slot only to replay and undo its finished steps.
                else if (!lostSlot && !hasRecordedSteps(scope)) scope.checkNotCancelled(scope.path());
            } else {
                run.services.pools().setLimit(ticket.countedPool(), holder, size.slots());
            }
            return body.get();
        } finally {
            // The next holder may belong to another run, so it may start only when this end is on disk.
            var released = run.writer.commit(scope.success(path, Value.NOTHING)).thenAccept(written -> {
                String pool = written ? run.slots.remove(holder) : null;
                if (pool != null) run.services.pools().release(pool, holder);
            });
            run.hooks().pending(released);
        }
    }

    /**
     * Waits for a slot in the pool, and returns false after a cancel. A run that was paused while it waited gives its slot
     * to the next one.
     */
    static boolean acquire(Scope scope, Pools.Claim claim, AttemptId holder) {
        LiveRun run = scope.run;
        while (scope.await(run.unpaused()) && scope.await(run.acquire(claim, holder))) {
            if (run.unpaused().isDone()) return true;
            run.services.pools().release(claim.pool(), holder);
        }
        return false;
    }

    private static boolean hasRecordedSteps(Scope scope) {
        return scope.path().isEmpty() ? !scope.run.history.steps().isEmpty() : scope.run.history.has(scope.path());
    }
}
