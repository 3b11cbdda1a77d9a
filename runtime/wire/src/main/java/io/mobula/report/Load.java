package io.mobula.report;

/**
 * The load of a job and its machine, as means over some time. Loads of the same time add up.
 *
 * @param computing the number of tasks that compute
 * @param waiting the number of running tasks that wait for other tasks or for data
 * @param moving the number of large values that are being read, written or fetched
 * @param cpus the CPUs of the tasks that do not wait; each task counts as at least one
 * @param queued the number of tasks that have their arguments, and wait for a CPU or for their actor
 * @param submitted tasks in a second
 * @param measured the share of the time for which the machine's figures are known. Divide them by it
 * @param cpuShare the busy share of the machine's cores, whoever uses them
 * @param memoryBytes the used memory of the machine
 */
public record Load(
        double computing,
        double waiting,
        double moving,
        double cpus,
        double queued,
        double submitted,
        double measured,
        double cpuShare,
        double memoryBytes) {
    public static final Load NONE = new Load(0, 0, 0, 0, 0, 0, 0, 0, 0);

    public static Load ofMachine(double cpuShare, double memoryBytes) {
        return new Load(0, 0, 0, 0, 0, 0, 1, cpuShare, memoryBytes);
    }

    /** The number of tasks that compute or move data. */
    public double busy() {
        return computing + moving;
    }

    public Load plus(Load other, double weight) {
        return new Load(
                computing + weight * other.computing,
                waiting + weight * other.waiting,
                moving + weight * other.moving,
                cpus + weight * other.cpus,
                queued + weight * other.queued,
                submitted + weight * other.submitted,
                measured + weight * other.measured,
                cpuShare + weight * other.cpuShare,
                memoryBytes + weight * other.memoryBytes);
    }
}
