package io.mobula.session.keys;

import io.mobula.api.spi.RestartBackoff;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ObjLongConsumer;

/**
 * Decides when one life of a shard repeats its failed sends (KEY-11). The sends from one key to another share their pauses,
 * so they are repeated in their order. It sends nothing and reads no clock.
 *
 * <p>Thread safety: any thread.
 */
final class SendRetries {
    private static final RestartBackoff.Limits PAUSES =
            new RestartBackoff.Limits(Duration.ofSeconds(1), Duration.ofMinutes(10), Duration.ofDays(1));

    private record Pair(String fromKey, GroupName group, String key) {
        static Pair of(OutboxCall call) {
            return new Pair(
                    call.fields().getFromKey(), call.group(), call.fields().getKey());
        }
    }

    /** The failed sends of one pair, by their numbers in the outbox. */
    private static final class Sends {
        final Set<Long> pausing = new TreeSet<>();
        final Set<Long> repeating = new HashSet<>();
        RestartBackoff backoff;

        Sends(long nowNanos) {
            backoff = new RestartBackoff(PAUSES, 1, nowNanos); // so the first failure has a pause, too
        }

        boolean areDue(long nowNanos) {
            return repeating.isEmpty()
                    && nowNanos - backoff.lastNanos() >= backoff.pause().toNanos();
        }
    }

    private final Map<Pair, Sends> byPair = new HashMap<>();

    /** Returns the pause that this failure begins. Empty if the send joins others that pause already. */
    synchronized Optional<Duration> failed(long number, OutboxCall call, long nowNanos) {
        Sends sends = byPair.computeIfAbsent(Pair.of(call), _ -> new Sends(nowNanos));
        sends.repeating.remove(number);
        sends.pausing.add(number);
        if (sends.pausing.size() > 1) return Optional.empty();
        sends.backoff = sends.backoff.after(nowNanos);
        return Optional.of(sends.backoff.pause());
    }

    /** The call has succeeded, or this life cannot send it again. */
    synchronized void ended(long number, OutboxCall call) {
        byPair.computeIfPresent(Pair.of(call), (_, sends) -> {
            sends.repeating.remove(number);
            return sends.repeating.isEmpty() && sends.pausing.isEmpty() ? null : sends;
        });
    }

    /** Hands over the sends whose pause is over. Report each of them to {@link #failed} or {@link #ended}. */
    synchronized void takeDue(long nowNanos, ObjLongConsumer<GroupName> each) {
        byPair.forEach((pair, sends) -> {
            if (!sends.areDue(nowNanos)) return;
            sends.pausing.forEach(number -> each.accept(pair.group, number));
            sends.repeating.addAll(sends.pausing);
            sends.pausing.clear();
        });
    }
}
