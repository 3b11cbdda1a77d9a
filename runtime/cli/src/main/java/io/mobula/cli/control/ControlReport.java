package io.mobula.cli.control;

import java.util.List;

/**
 * The nodes that keep the control log. {@code mobula cluster control status --json} prints this record.
 *
 * @param leader name of the node that leads the log
 * @param term number of the leader's term; each election adds 1
 */
public record ControlReport(String leader, long term, List<Keeper> keepers) {
    /** A node that has been silent for this long may be down. */
    static final long SILENT_MILLIS = 3_000;

    /**
     * A node that keeps a replica of the log.
     *
     * @param applied number of the last log entry that the node is known to have
     * @param silentMillis time since the node last answered the leader
     */
    public record Keeper(String node, String contact, String id, boolean leads, long applied, long silentMillis) {
        public boolean answers() {
            return silentMillis < SILENT_MILLIS;
        }
    }

    public ControlReport {
        keepers = List.copyOf(keepers);
    }

    /** Whether every keeper answers and has nearly all log entries of the leader. */
    public boolean isWhole() {
        long leads = keepers.stream()
                .filter(Keeper::leads)
                .mapToLong(Keeper::applied)
                .findFirst()
                .orElse(Long.MAX_VALUE);
        return keepers.stream().allMatch(keeper -> keeper.answers() && keeper.applied() >= leads - MAX_LAG_ENTRIES);
    }

    /** Entries by which a replica may lag behind, because new ones are always on their way. */
    private static final long MAX_LAG_ENTRIES = 20;
}
