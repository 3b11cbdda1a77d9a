package io.mobula.sim.scale;

/**
 * The messages and decision time of a simulated cluster.
 *
 * @param leader messages between the leader and all nodes, in both directions
 * @param attached messages between all nodes and their drivers and executors, about the control log
 * @param tasks messages between drivers and the processes that run their tasks or start executors for them
 * @param bystander all messages of one node that no driver uses
 * @param dials connections that drivers open for their tasks
 */
public record Costs(Traffic leader, Traffic attached, Traffic tasks, Traffic bystander, double dials, Times times) {
    public record Traffic(double messages, double bytes) {
        private Traffic per(double count) {
            return new Traffic(messages / count, bytes / count);
        }
    }

    /**
     * The time of decisions.
     *
     * @param leaderNanos to apply entries and to decide
     * @param tasksNanos in the cores of drivers and executors, while they have tasks
     * @param bystanderNanos for the unused node to turn updates into events, and for its core to handle them
     */
    public record Times(double leaderNanos, double tasksNanos, double bystanderNanos) {}

    Costs per(double count) {
        return new Costs(
                leader.per(count),
                attached.per(count),
                tasks.per(count),
                bystander.per(count),
                dials / count,
                new Times(times.leaderNanos / count, times.tasksNanos / count, times.bystanderNanos / count));
    }
}
