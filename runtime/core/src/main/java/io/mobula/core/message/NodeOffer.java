package io.mobula.core.message;

/**
 * A type of node that a running autoscaler starts on demand. Work that would fit such nodes waits for them (CTL-24).
 *
 * @param more the number that can still join. It may be 0: the autoscaler then only replaces a node that goes away
 */
public record NodeOffer(Demand capacity, int more) {}
