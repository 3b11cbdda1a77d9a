package io.mobula.sim.scale;

import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlEvent;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/** Runs the tasks of drivers through the real cores of drivers and executors. Only jobs with tasks have cores, and these hear only of views, so that ten thousand drivers fit into one thread. */
final class TaskTraffic implements TaskProcess.Surroundings {
    private final LargeCluster cluster;
    private final MessageSizes sizes;
    private final Map<ProcessId, WorkingJob> jobs = new TreeMap<>();
    private final TreeMap<Long, List<Runnable>> timers = new TreeMap<>();

    private record Way(ProcessId from, ProcessId to) {}

    private static final class WorkingJob {
        final Map<ProcessId, TaskProcess> processes = new HashMap<>();
        final Map<Way, ToIntFunction<Message>> connections = new HashMap<>();
    }

    TaskTraffic(LargeCluster cluster, MessageSizes sizes) {
        this.cluster = cluster;
        this.sizes = sizes;
    }

    /** Lets a driver submit this many tasks at once. */
    void submit(ProcessId driver, int count) {
        if (!jobs.containsKey(driver)) {
            jobs.put(driver, new WorkingJob());
            jobs.get(driver).processes.put(driver, new TaskProcess(driver, Demand.NONE, this, sizes));
            viewed(driver, () -> cluster.viewOf(driver));
        }
        TaskProcess owner = jobs.get(driver).processes.get(driver);
        execute(owner, () -> {
            for (int i = 0; i < count; i++) owner.submit();
        });
    }

    /** Tells a driver of the new view of its home, if it has a core. */
    void viewed(ProcessId driver, Supplier<ClusterView> view) {
        WorkingJob job = jobs.get(driver);
        if (job == null) return;
        TaskProcess owner = job.processes.get(driver);
        ClusterView whole = view.get();
        execute(owner, () -> owner.heard(new ControlEvent.Viewed(whole.of(driver))));
    }

    boolean hasOpenTasks(ProcessId driver) {
        return jobs.containsKey(driver)
                && jobs.get(driver).processes.get(driver).hasOpenTasks();
    }

    boolean isAtRest() {
        return jobs.keySet().stream().noneMatch(this::hasOpenTasks);
    }

    /** Drops the cores of the jobs whose tasks have ended. Their drivers must not submit further ones. */
    void forgetIdleJobs() {
        jobs.keySet().removeIf(driver -> !hasOpenTasks(driver));
    }

    /** Runs the timers that are due. */
    void step() {
        while (!timers.isEmpty() && timers.firstKey() <= nowNanos())
            timers.pollFirstEntry().getValue().forEach(Runnable::run);
    }

    @Override
    public long nowNanos() {
        return cluster.nowNanos();
    }

    @Override
    public void at(long nanos, TaskProcess process, Runnable action) {
        ProcessId driver = jobOf(process.self());
        ProcessId id = process.self();
        timers.computeIfAbsent(nanos, _ -> new ArrayList<>()).add(() -> {
            if (jobs.containsKey(driver)) execute(jobs.get(driver).processes.get(id), action);
        });
    }

    @Override
    public void send(ProcessId from, ProcessId to, Message message) {
        cluster.later(() -> deliver(from, to, message));
    }

    private void deliver(ProcessId from, ProcessId to, Message message) {
        WorkingJob job = jobs.get(jobOf(from));
        if (job == null) return;
        ToIntFunction<Message> connection = job.connections.computeIfAbsent(new Way(from, to), _ -> {
            if (!from.isNode()) cluster.meter().dialed();
            return sizes.connection(from);
        });
        cluster.meter().aboutTasks(to, connection.applyAsInt(message));
        if (message instanceof Message.StartExecutor(ProcessId driver)) {
            cluster.needExecutor(to, driver);
            return;
        }
        TaskProcess receiver = job.processes.computeIfAbsent(
                to, _ -> new TaskProcess(to, executor(to).host().capacity(), this, sizes));
        execute(receiver, () -> receiver.arrived(from, message));
    }

    private void execute(TaskProcess process, Runnable action) {
        cluster.meter().inTasks(() -> process.execute(action));
    }

    private ProcessId jobOf(ProcessId process) {
        return process.isExecutor() ? executor(process).job() : process;
    }

    private ClusterView.Executor executor(ProcessId process) {
        return cluster.state().published().jobs().executors().find(process).orElseThrow();
    }
}
