package io.mobula.session.keys;

import io.mobula.api.error.ActorUnavailableException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.spi.ShardRequest;
import io.mobula.api.spi.ShardRequest.Wait;
import io.mobula.entries.Changes;
import io.mobula.session.ActorRoute;
import io.mobula.system.LazyLogger;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Finds keys that wait for each other, and fails one call that has not started (KEY-8).
 *
 * <p>A search begins at a call that waits for another key. It asks that key's shard what holds the call up, and follows the
 * answers. If they lead back to the first key, which still waits, no call on the way can ever end.
 *
 * <p>Source: edge chasing by Chandy, Misra and Haas, with the first process asking at each step.
 */
final class Deadlocks {
    private static final Logger LOG = LazyLogger.of(Deadlocks.class);
    private static final Comparator<Wait> ORDER =
            Comparator.comparing(Wait::namespace).thenComparing(Wait::name).thenComparing(Wait::key);

    private Deadlocks() {}

    /** Answers {@link ShardRequest.FindWait}. */
    static @Nullable Wait next(KeyShard shard, Wait of) {
        Optional<KeyTurn> holder = shard.turns().ask(core -> core.running(of.key()));
        Optional<Wait> awaited = holder.flatMap(KeyTurn::awaited);
        // Asked last: the call was held up while the holder waited.
        boolean isHeldUp = holder.filter(turn -> turn.is(of)).isPresent()
                || shard.turns()
                        .ask(core -> core.findWaiting(of.key(), turn -> turn.is(of)))
                        .isPresent();
        return isHeldUp ? awaited.orElse(null) : null;
    }

    /** Blocks. */
    static void search(KeyShard shard, KeyTurn turn) {
        Optional<Wait> first = turn.awaited();
        var self = new Wait(shard.start.namespace(), shard.start.name(), turn.key(), "", 0);
        var path = new LinkedHashSet<String>(List.of(shard.describe(turn.key())));
        try {
            for (Wait wait = first.orElse(null); wait != null; wait = ask(shard, wait)) {
                // Only the first key of a cycle acts, so that one call fails.
                int order = ORDER.compare(wait, self);
                if (order == 0 && turn.awaited().equals(first)) fail(shard, wait, path);
                if (order <= 0 || !path.add(group(wait).describe(wait.key()))) return;
            }
        } catch (RuntimeException failure) {
            LOG.debug("Could not find out what {} waits for", shard.describe(turn.key()), failure);
        }
    }

    private static @Nullable Wait ask(KeyShard shard, Wait wait) {
        ActorRoute route = KeyClient.of(shard.session(), group(wait)).route(wait.key());
        return Questions.<@Nullable Wait>ask(shard.session(), route, new ShardRequest.FindWait(wait))
                .get();
    }

    private static GroupName group(Wait wait) {
        return new GroupName(wait.namespace(), wait.name());
    }

    private static void fail(KeyShard shard, Wait last, SequencedSet<String> path) {
        String cycle = String.join(" waits for ", path) + " waits for " + path.getFirst();
        shard.turns()
                .ask(core -> core.findWaiting(last.key(), turn -> turn.is(last)).filter(core::withdraw))
                .ifPresent(victim -> victim.commit(
                        new Changes(),
                        victim.failed(new ActorUnavailableException(
                                ErrorCode.KEY_DEADLOCK,
                                "The call was not run, because it would wait for ever: " + cycle
                                        + ". Let one of them use send(…), or not wait for the answer",
                                null))));
    }
}
