package io.mobula.control.log;

import io.mobula.core.control.Replica;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The replicas of the control log, as one of them sees them at a moment.
 *
 * @param alive false after the replica has stopped by itself; its process cannot use it any more
 * @param self id of this replica
 * @param leader the current leader, possibly this replica; empty if none is known
 * @param applied index of the last entry applied here
 * @param followers progress of the other replicas, by id; only the leader knows it
 */
public record LogStatus(
        boolean alive,
        boolean leads,
        long term,
        String self,
        Optional<Replica> leader,
        List<Replica> group,
        long applied,
        Map<String, Follower> followers) {
    /**
     * Progress of a follower.
     *
     * @param matched index of the last entry that it is known to have
     * @param silentMillis time since its last answer
     */
    public record Follower(long matched, long silentMillis) {}

    public LogStatus {
        group = List.copyOf(group);
        followers = Map.copyOf(followers);
    }

    /** True if a follower that has answered recently lacks entries. */
    public boolean lags(long answeredWithinMillis) {
        return followers.values().stream()
                .anyMatch(one -> one.matched() < applied && one.silentMillis() <= answeredWithinMillis);
    }
}
