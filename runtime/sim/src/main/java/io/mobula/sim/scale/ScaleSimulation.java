package io.mobula.sim.scale;

import io.mobula.core.control.DeathList;
import io.mobula.core.control.ExecutorLabels;
import io.mobula.core.control.Job;
import io.mobula.core.control.NodeDescription;
import io.mobula.core.control.NodeRole;
import io.mobula.core.control.NodeUpdates;
import io.mobula.core.control.PublishedState;
import io.mobula.core.directory.ActorSpec;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.ProcessSet;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Lifetime;
import io.mobula.core.message.Opaque;
import io.mobula.core.message.Selector;
import io.mobula.sim.scale.CostMeter.Routine;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;

/** Builds a cluster of a given size, lets drivers come, work and go, and measures each kind of event. */
public final class ScaleSimulation {
    /** The leader, a node that no driver uses, and one for drivers. */
    public static final int MIN_NODES = 3;

    /** Number of single events of each kind. */
    private static final int REPEATS = 5;

    private static final int BUSY_SECONDS = 10;

    private static final int TASKS_OF_NEW_DRIVER = 10;
    private static final int MANY_TASKS = 1_000;

    /** The most steps until every node knows everything and every death is settled. */
    private static final int REST_STEPS = 6 * LargeCluster.STEPS_PER_HEARTBEAT;

    private static final String CPU = "cpu";

    public enum Event {
        NODE_JOINS("a node joins"),
        NODE_DIES("a node dies"),
        DRIVER_STARTS("a driver starts"),
        /** The driver has no executor yet. */
        FIRST_TASK("its first task"),
        NEXT_TASK("its next task"),
        MANY_TASKS("1,000 tasks at once"),
        /** Includes the executor that it may need. */
        ACTOR_STARTS("an actor starts"),
        EXECUTOR_STARTS("an executor starts"),
        EXECUTOR_ENDS("an executor ends"),
        /** Includes the ends of its executors and actors. */
        DRIVER_ENDS("a driver ends"),
        /** Includes the regular heartbeats, like the next one. All other events are costs beyond those. */
        IDLE_SECOND("an idle second"),
        /** One in a hundred drivers ends. As many start, and each runs ten tasks and starts an actor. */
        BUSY_SECOND("a busy second"),
        /** Includes the executor that it may need, but not the copies of its code. */
        DETACHED_ACTOR_STARTS("a detached actor starts");

        private final String title;

        Event(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }

    /**
     * The size of a cluster.
     *
     * @param drivers how many are connected at any time; at least 1
     * @param limits lower ones make a small cluster behave like a large one
     */
    public record Size(int nodes, int drivers, NodeUpdates.Limits limits) {
        public Size(int nodes, int drivers) {
            this(nodes, drivers, NodeUpdates.Limits.DEFAULT);
        }

        public Size {
            if (nodes < MIN_NODES || drivers < 1)
                throw new IllegalArgumentException("too small: " + nodes + " nodes and " + drivers + " drivers");
        }
    }

    /**
     * The results of a run.
     *
     * @param costs the mean costs of one event
     * @param deaths the control log's deaths at the end
     * @param mostUnsettled the largest number of deaths that waited for their settlement in the busy seconds
     * @param bystanderRecords the executors, actors, groups and deaths of drivers and executors that the unused node keeps at the end
     */
    public record Report(Map<Event, Costs> costs, DeathList deaths, long mostUnsettled, int bystanderRecords) {}

    private final Size size;
    private final SplittableRandom random;
    private final LongSupplier clockNanos;
    private final LargeCluster cluster;
    private final Map<Event, Costs> costs = new EnumMap<>(Event.class);

    /** The nodes that drivers use. */
    private final List<ProcessId> usable = new ArrayList<>();

    private final List<ProcessId> drivers = new ArrayList<>();

    private long mostUnsettled;

    private ScaleSimulation(Size size, long seed, MessageSizes sizes, LongSupplier clockNanos) {
        this.size = size;
        this.random = new SplittableRandom(seed);
        this.clockNanos = clockNanos;
        this.cluster = new LargeCluster(size.limits(), sizes);
    }

    /** @param clockNanos measures decision time; it does not influence the run */
    public static Report run(Size size, long seed, MessageSizes sizes, LongSupplier clockNanos) {
        return new ScaleSimulation(size, seed, sizes, clockNanos).play();
    }

    private Report play() {
        for (int i = 0; i < size.nodes(); i++) joinNode();
        rest();
        for (int i = 0; i < size.drivers(); i++) {
            ProcessId driver = startDriver();
            cluster.needExecutor(any(usable), driver); // as if it had run a task
            cluster.deliver();
        }
        rest();

        measure(Event.NODE_JOINS, _ -> joinNode());
        measure(Event.NODE_DIES, _ -> killNode());
        var fresh = new ArrayList<ProcessId>();
        measure(Event.DRIVER_STARTS, _ -> fresh.add(startDriver()));
        measure(Event.FIRST_TASK, i -> cluster.tasks().submit(fresh.get(i), 1));
        measure(Event.NEXT_TASK, i -> cluster.tasks().submit(fresh.get(i), 1));
        measure(Event.MANY_TASKS, i -> cluster.tasks().submit(fresh.get(i), MANY_TASKS));
        cluster.tasks().forgetIdleJobs();
        cluster.measureWith(CostMeter.off());
        drivers.removeAll(fresh);
        fresh.forEach(cluster::endDriver);
        fresh.clear();
        for (int i = 0; i < REPEATS; i++) fresh.add(startDriver());
        rest();

        measure(Event.EXECUTOR_STARTS, i -> cluster.needExecutor(usable.getLast(), fresh.get(i)));
        measure(Event.EXECUTOR_ENDS, i -> cluster.endExecutor(usable.getLast(), fresh.get(i)));
        measure(Event.ACTOR_STARTS, i -> startActor(fresh.get(i), Lifetime.JOB));
        measure(Event.DRIVER_ENDS, i -> endDriver(fresh.get(i)));
        measureSeconds(Event.IDLE_SECOND, 1, 0);
        measureSeconds(Event.BUSY_SECOND, BUSY_SECONDS, size.drivers() / 100.0);
        cluster.measureWith(CostMeter.off());
        rest();
        measure(Event.DETACHED_ACTOR_STARTS, _ -> startActor(any(drivers), Lifetime.DETACHED));
        cluster.state().validate();
        PublishedState kept = cluster.stateOfBystander();
        ProcessSet dead = kept.deaths().earlier().processes();
        int records = kept.jobs().executors().versions().size()
                + kept.directory().byVersion().size()
                + (int) kept.deaths().recent().stream()
                        .filter(died -> !died.process().isNodeItself())
                        .count()
                + dead.ranges()
                - dead.onlyNodes().ranges();
        return new Report(costs, cluster.state().published().deaths(), mostUnsettled, records);
    }

    private void measure(Event event, IntConsumer once) {
        var meter = new CostMeter(clockNanos, Routine.LEFT_OUT);
        cluster.measureWith(meter);
        for (int i = 0; i < REPEATS; i++) {
            once.accept(i);
            rest();
        }
        costs.put(event, meter.costs().per(REPEATS));
    }

    private void measureSeconds(Event event, int seconds, double replacedPerSecond) {
        var meter = new CostMeter(clockNanos, Routine.INCLUDED);
        cluster.measureWith(meter);
        int replaced = 0;
        for (int step = 1; step <= seconds * LargeCluster.STEPS_PER_SECOND; step++) {
            for (; replaced < replacedPerSecond * step / LargeCluster.STEPS_PER_SECOND; replaced++) {
                ProcessId leaving = any(drivers);
                while (cluster.tasks().hasOpenTasks(leaving)) leaving = any(drivers);
                endDriver(leaving);
                ProcessId driver = startDriver();
                cluster.tasks().submit(driver, TASKS_OF_NEW_DRIVER);
                startActor(driver, Lifetime.JOB);
                cluster.deliver();
            }
            cluster.step();
            cluster.tasks().forgetIdleJobs();
            DeathList deaths = cluster.state().published().deaths();
            mostUnsettled = Math.max(mostUnsettled, deaths.last() - deaths.settled());
        }
        costs.put(event, meter.costs().per(seconds));
    }

    /** Lets at least a second pass, so that the next event finds the leader's budget of messages full. */
    private void rest() {
        for (int steps = 0; steps < LargeCluster.STEPS_PER_SECOND || !cluster.isAtRest(); steps++) {
            if (steps > REST_STEPS)
                throw new IllegalStateException("the cluster is not at rest after " + steps + " steps");
            cluster.step();
        }
    }

    private void joinNode() {
        int number = cluster.state().identities().size() + 1;
        String name = "node-" + number;
        String host = "10.0." + number / 250 + "." + (number % 250 + 1);
        var capacity = new ArrayList<Demand.Amount>();
        // Without CPUs, the bystander gets no tasks and no actors.
        if (number != CostMeter.BYSTANDER.number()) capacity.add(new Demand.Amount(CPU, 64 * Demand.UNIT));
        capacity.add(new Demand.Amount(ExecutorLabels.PER_JOB, Selector.PLENTY));
        capacity.add(new Demand.Amount(Selector.label(Selector.NODE, name), Selector.PLENTY));

        var node = new NodeDescription(
                name, host, host + ":7400", "/run/mobula/" + name + ".sock", new Demand(capacity), 10_000L + number);
        NodeRole role = number == 1 ? NodeRole.CONTROL : NodeRole.WORKER;
        ProcessId id = cluster.join(node, role);
        cluster.deliver();
        if (!id.equals(CostMeter.BYSTANDER)) usable.add(id);
    }

    /** Kills a node other than the leader's. Its drivers find other homes. */
    private void killNode() {
        ProcessId node = usable.remove(random.nextInt(1, usable.size()));
        for (ProcessId driver : cluster.kill(node)) cluster.move(driver, any(usable));
    }

    private ProcessId startDriver() {
        ProcessId home = any(usable);
        var job = new Job("Program", home, List.of(new Job.CodePart("program.jar", "f".repeat(64), 1_000_000)));
        ProcessId driver = cluster.startDriver(job);
        drivers.add(driver);

        return driver;
    }

    private void endDriver(ProcessId driver) {
        drivers.remove(driver);
        cluster.endDriver(driver);
    }

    private void startActor(ProcessId driver, Lifetime lifetime) {
        var id = new ActorId(random.nextLong(), random.nextLong());
        boolean detached = lifetime == Lifetime.DETACHED;
        var spec = new ActorSpec(
                id,
                driver,
                driver,
                Optional.empty(),
                "default",
                detached ? id.toString() : "",
                "com.example.Counter",
                new Demand(List.of(new Demand.Amount(CPU, Demand.UNIT / 100))),
                Optional.empty(),
                List.of(new ActorSpec.Lane("", 1)),
                new ActorSpec.Policy(0, 0, Integer.MAX_VALUE, detached, 0));
        cluster.ask(driver, new DirectoryRequest.CreateActor(spec, Opaque.EMPTY));
    }

    private ProcessId any(List<ProcessId> processes) {
        return processes.get(random.nextInt(processes.size()));
    }
}
