package io.mobula.attach.client;

import java.time.Duration;

/**
 * The time that the next node may take to accept a new driver.
 *
 * @param left the time that was left when this node's turn came. Each phase counts from it anew, so a slow greeting does not
 *     take the time of the start
 * @param nodes the number of nodes left, including this one. Nodes that are down, hang or are unreachable do not
 *     answer, so each node gets its part of the time.
 */
record OpenLimits(Duration left, int nodes) {
    /** With smaller parts, a long list of addresses would leave no busy node enough time. */
    private static final int MOST_PARTS = 4;

    Duration toGreet() {
        return left.dividedBy(Math.min(nodes, MOST_PARTS));
    }

    /** The time for starting the job. The control log of a busy cluster may answer slowly. */
    Duration toStart() {
        return nodes == 1 ? left : left.dividedBy(2);
    }
}
