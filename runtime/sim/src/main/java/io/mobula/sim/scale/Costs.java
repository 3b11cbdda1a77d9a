package io.mobula.sim.scale;

/**
 * The messages and decision time of a simulated cluster.
 *
 * @param leader messages between the leader and all nodes, in both directions
 * @param attached messages between all nodes and their drivers and executors
 * @param bystander the part of {@code leader} that one node has which no driver uses
 * @param leaderNanos time that the leader takes to apply entries and to decide
 * @param bystanderNanos time that the unused node takes to turn updates into events
 */
public record Costs(Traffic leader, Traffic attached, Traffic bystander, double leaderNanos, double bystanderNanos) {
    public record Traffic(double messages, double bytes) {
        private Traffic per(double count) {
            return new Traffic(messages / count, bytes / count);
        }
    }

    Costs per(double count) {
        return new Costs(
                leader.per(count),
                attached.per(count),
                bystander.per(count),
                leaderNanos / count,
                bystanderNanos / count);
    }
}
