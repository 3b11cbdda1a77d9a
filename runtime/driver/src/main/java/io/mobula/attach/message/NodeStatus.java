package io.mobula.attach.message;

import io.mobula.api.spi.ProjectName;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.core.place.BrokenPair;
import io.mobula.report.GpuUse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The status of a node.
 *
 * @param drivers the drivers that have this node as their home
 * @param certificateEnd the end of its certificate; empty if it has none
 * @param brokenPairs the peers that this process and these drivers cannot reach directly
 * @param apiUrl the address of its control API; empty if it has none
 * @param waitingTasks the number of tasks that wait in this process and in these drivers, by demand
 * @param keepsLog whether it has a replica of the control log. The view only says whether it had one when it joined
 * @param faults its bad states that last, such as a full disk, each with cause and remedy
 */
public record NodeStatus(
        Figures figures,
        List<HomeDriver> drivers,
        Optional<Instant> certificateEnd,
        List<BrokenPair> brokenPairs,
        Optional<String> apiUrl,
        Map<Demand, Integer> waitingTasks,
        String release,
        boolean keepsLog,
        List<String> faults,
        List<GpuUse> gpus) {
    public NodeStatus {
        drivers = List.copyOf(drivers);
        brokenPairs = List.copyOf(brokenPairs);
        faults = List.copyOf(faults);
        gpus = List.copyOf(gpus);
    }

    /**
     * The node's own figures.
     *
     * @param leaving what a drained node still waits for, as text; empty for other nodes
     */
    public record Figures(
            String name,
            ProcessId process,
            String address,
            Duration uptime,
            Cpus cpus,
            Tasks tasks,
            Stored stored,
            Optional<String> leaving) {
        /** Adds the figures of one of the node's executors. Both share the same CPUs. */
        public Figures with(Figures executor) {
            return new Figures(
                    name,
                    process,
                    address,
                    uptime,
                    new Cpus(cpus.used() + executor.cpus.used(), cpus.total()),
                    new Tasks(tasks.running() + executor.tasks.running(), tasks.queued() + executor.tasks.queued()),
                    new Stored(
                            stored.bytes() + executor.stored.bytes(),
                            stored.capacityBytes(),
                            stored.objects() + executor.stored.objects(),
                            stored.spilledBytes() + executor.stored.spilledBytes()),
                    leaving.map(own -> executor.leaving
                            .filter(its -> !its.equals("nothing") && !its.equals(own))
                            .map(its -> own + ", " + its)
                            .orElse(own)));
        }
    }

    /** Numbers of CPU cores. */
    public record Cpus(double used, double total) {}

    public record Tasks(long running, long queued) {}

    /**
     * The use of the object store.
     *
     * @param bytes in memory
     * @param spilledBytes on disk
     */
    public record Stored(long bytes, long capacityBytes, long objects, long spilledBytes) {}

    /**
     * A driver that has this node as its home.
     *
     * @param since the time when this node became its home
     * @param waits its tasks and actors that wait for capacity, as it last reported them
     */
    public record HomeDriver(
            ProcessId process, String name, long pid, Instant since, List<String> waits, ProjectName project) {
        public HomeDriver {
            waits = List.copyOf(waits);
        }

        public HomeDriver(ProcessId process, String name, long pid, Instant since) {
            this(process, name, pid, since, List.of(), ProjectName.DEFAULT);
        }

        /** Whether this is the session of a control API's server, which is not listed as a job. */
        public boolean isControlApi() {
            return name.equals(JobRequest.CONTROL_API);
        }

        public HomeDriver waitingFor(List<String> texts) {
            return new HomeDriver(process, name, pid, since, texts, project);
        }

        public HomeDriver in(ProjectName own) {
            return new HomeDriver(process, name, pid, since, waits, own);
        }
    }
}
