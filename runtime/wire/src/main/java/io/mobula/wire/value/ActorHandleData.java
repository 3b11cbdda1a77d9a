package io.mobula.wire.value;

import io.mobula.api.spi.rule.RetryRule;
import io.mobula.core.directory.ActorSpec;

/**
 * The data from which another process rebuilds an actor handle.
 *
 * @param lane concurrency group of the handle's calls; empty for the default group
 * @param timeoutNanos time limit of each call; {@link Long#MAX_VALUE} if there is none
 * @param retry the rule for repeating calls whose method throws
 */
public record ActorHandleData(ActorSpec spec, String lane, long timeoutNanos, RetryRule retry) {}
