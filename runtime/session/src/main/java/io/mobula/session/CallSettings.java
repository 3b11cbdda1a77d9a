package io.mobula.session;

import io.mobula.api.spi.rule.RetryRule;
import io.mobula.core.directory.ActorSpec;
import io.mobula.wire.value.ActorHandleData;
import java.util.OptionalInt;

/**
 * How calls through one handle are made.
 *
 * @param lane empty for the default one
 * @param timeoutNanos {@link Long#MAX_VALUE} without a limit
 * @param maxRetries replaces that of the actor. It does not travel with a handle
 */
public record CallSettings(String lane, long timeoutNanos, RetryRule retry, OptionalInt maxRetries) {
    public static final CallSettings DEFAULT = new CallSettings("", Long.MAX_VALUE, RetryRule.NONE);

    public CallSettings(String lane, long timeoutNanos, RetryRule retry) {
        this(lane, timeoutNanos, retry, OptionalInt.empty());
    }

    public static CallSettings of(ActorHandleData mark) {
        return new CallSettings(mark.lane(), mark.timeoutNanos(), mark.retry());
    }

    ActorHandleData mark(ActorSpec spec) {
        return new ActorHandleData(spec, lane, timeoutNanos, retry);
    }

    long deadlineNanos(long inherited) {
        return timeoutNanos == Long.MAX_VALUE ? inherited : Math.min(inherited, System.nanoTime() + timeoutNanos);
    }
}
