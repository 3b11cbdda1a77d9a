package io.mobula.core.keys;

import java.util.Optional;

/**
 * The work of one key at one moment.
 *
 * @param runningNanos zero without a running call
 * @param callsPerSecond an average over about the last minute
 */
public record KeyLoad<T>(
        String key, boolean isAwake, Optional<T> running, long runningNanos, int waiting, double callsPerSecond) {
    static <T extends Turn<?>> KeyLoad<T> of(KeySlot<T, ?> slot, long nowNanos) {
        T turn = slot.running;
        return new KeyLoad<>(
                slot.key,
                slot.isAwake(),
                Optional.ofNullable(turn),
                turn == null ? 0 : nowNanos - turn.startedNanos,
                slot.waiting().size(),
                slot.callsPerSecond(nowNanos));
    }
}
