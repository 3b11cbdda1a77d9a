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
    /** A follower that has been silent for longer is away, so no entry helps it. */
    private static final long MAX_SILENCE_MILLIS = 1_000;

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

    /**
     * Whether the leader should log an empty entry. Without a new entry, Ratis may neither send a follower its missing
     * entries, nor notice that a new member already has all entries.
     */
    boolean needsEntry() {
        List<String> members = group.stream().map(Replica::id).toList();
        return followers.entrySet().stream()
                .filter(follower -> follower.getValue().silentMillis() <= MAX_SILENCE_MILLIS)
                .anyMatch(follower -> follower.getValue().matched() < applied || !members.contains(follower.getKey()));
    }
}
