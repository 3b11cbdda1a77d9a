package io.mobula.sim.scale;

import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlEntry;
import io.mobula.core.control.ControlEvent.Cause;
import io.mobula.core.control.DeathList;
import io.mobula.core.control.Job;
import io.mobula.core.control.NodeDescription;
import io.mobula.core.control.NodeRole;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.ActorSpec;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Opaque;
import io.mobula.core.message.Selector;
import io.mobula.sim.scale.CostMeter.Routine;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.LongSupplier;

/** Builds a cluster of a given size, lets drivers come, work and go, and measures each kind of event. */
public final class ScaleSimulation {
    /** The leader, a node that no driver uses, and one for drivers. */
    public static final int MIN_NODES = 3;

    /** Number of single events of each kind. */
    private static final int REPEATS = 5;

    private static final int BUSY_SECONDS = 10;

    /** The most steps until every node knows everything and every death is settled. */
    private static final int REST_STEPS = 6 * LargeCluster.STEPS_PER_HEARTBEAT;

    private static final String CPU = "cpu";

    public enum Event {
        NODE_JOINS("a node joins"),
        NODE_DIES("a node dies"),
        DRIVER_STARTS("a driver starts"),
        ACTOR_STARTS("an actor starts"),
        EXECUTOR_STARTS("an executor starts"),
        EXECUTOR_ENDS("an executor ends"),
        DRIVER_ENDS("a driver ends"),
        /** Includes the regular heartbeats, like the next one. All others are costs beyond those. */
        IDLE_SECOND("an idle second"),
        /** One in a hundred drivers ends. As many start, and each starts an actor. */
        BUSY_SECOND("a busy second");

        private final String title;

        Event(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }

    /** @param drivers how many are connected at any time; at least 1 */
    public record Size(int nodes, int drivers) {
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
     */
    public record Report(Map<Event, Costs> costs, DeathList deaths, long mostUnsettled) {}

    private final Size size;
    private final SplittableRandom random;
    private final LongSupplier clockNanos;
    private final LargeCluster cluster;
    private final Map<Event, Costs> costs = new EnumMap<>(Event.class);

    /** The nodes that drivers use. */
    private final List<ProcessId> usable = new ArrayList<>();

    private final List<ProcessId> drivers = new ArrayList<>();
    private final Map<ProcessId, ProcessId> homes = new HashMap<>();
    private long ids;
    private long mostUnsettled;

    private ScaleSimulation(Size size, long seed, MessageSizes sizes, LongSupplier clockNanos) {
        this.size = size;
        this.random = new SplittableRandom(seed);
        this.clockNanos = clockNanos;
        this.cluster = new LargeCluster(sizes, new CostMeter(() -> 0, Routine.LEFT_OUT));
    }

    /** @param clockNanos measures decision time; it does not influence the run */
    public static Report run(Size size, long seed, MessageSizes sizes, LongSupplier clockNanos) {
        return new ScaleSimulation(size, seed, sizes, clockNanos).play();
    }

    private Report play() {
        for (int i = 0; i < size.nodes(); i++) joinNode();
        rest();
        for (int i = 0; i < size.drivers(); i++) startDriver();
        rest();

        measure(Event.NODE_JOINS, this::joinNode);
        measure(Event.NODE_DIES, this::killNode);
        measure(Event.DRIVER_STARTS, this::startDriver);
        measure(Event.ACTOR_STARTS, () -> startActor(any(drivers)));
        var executors = new ArrayDeque<ProcessId>();
        measure(Event.EXECUTOR_STARTS, () -> executors.add(startExecutor()));
        measure(Event.EXECUTOR_ENDS, () -> endExecutor(executors.remove()));
        measure(Event.DRIVER_ENDS, this::endDriver);
        measureSeconds(Event.IDLE_SECOND, 1, 0);
        measureSeconds(Event.BUSY_SECOND, BUSY_SECONDS, size.drivers() / 100.0);
        cluster.measureWith(new CostMeter(() -> 0, Routine.LEFT_OUT));
        rest();
        cluster.state().validate();
        return new Report(costs, cluster.state().published().deaths(), mostUnsettled);
    }

    private void measure(Event event, Runnable once) {
        var meter = new CostMeter(clockNanos, Routine.LEFT_OUT);
        cluster.measureWith(meter);
        for (int i = 0; i < REPEATS; i++) {
            once.run();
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
                endDriver();
                startActor(startDriver());
            }
            cluster.step();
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
        // Without CPUs, the bystander gets no actors.
        if (number != CostMeter.BYSTANDER.number()) capacity.add(new Demand.Amount(CPU, 64 * Demand.UNIT));
        capacity.add(new Demand.Amount(Selector.label(Selector.NODE, name), Selector.PLENTY));
        var node = new NodeDescription(
                name, host, host + ":7400", "/run/mobula/" + name + ".sock", new Demand(capacity), 10_000L + number);
        NodeRole role = number == 1 ? NodeRole.CONTROL : NodeRole.WORKER;
        ProcessId id = cluster.join(new ControlEntry.NodeJoined(request(), node, role, name));
        if (!id.equals(CostMeter.BYSTANDER)) usable.add(id);
    }

    /** Kills a node other than the leader's. Its drivers find other homes. */
    private void killNode() {
        ProcessId node = usable.remove(random.nextInt(1, usable.size()));
        var down = new ControlEntry.NodeDown(node, Cause.UNREACHABLE, "no heartbeat for 3000 ms");
        for (ProcessId driver : cluster.kill(down)) {
            homes.put(driver, any(usable));
            cluster.move(driver, homes.get(driver));
        }
    }

    private ProcessId startDriver() {
        ProcessId home = any(usable);
        var job = new Job("Program", home, List.of(new Job.CodePart("program.jar", "f".repeat(64), 1_000_000)));
        ProcessId driver = cluster.start(home, new ControlEntry.JobStarted(request(), job));
        drivers.add(driver);
        homes.put(driver, home);
        return driver;
    }

    private void endDriver() {
        int which = random.nextInt(drivers.size());
        ProcessId driver = drivers.set(which, drivers.getLast());
        drivers.removeLast();
        cluster.end(homes.remove(driver), driver, new ControlEntry.DriverDown(driver, Cause.LEFT, "it said goodbye"));
    }

    private void startActor(ProcessId driver) {
        var spec = new ActorSpec(
                new ActorId(random.nextLong(), random.nextLong()),
                driver,
                driver,
                Optional.empty(),
                "default",
                "",
                "com.example.Counter",
                new Demand(List.of(new Demand.Amount(CPU, Demand.UNIT / 100))),
                Optional.empty(),
                List.of(new ActorSpec.Lane("", 1)),
                new ActorSpec.Policy(0, 0, Integer.MAX_VALUE, false, 0));
        cluster.ask(homes.get(driver), new DirectoryRequest.CreateActor(spec, Opaque.EMPTY));
        ActorRecord actor = cluster.state().directory().view().actor(spec.id()).orElseThrow();
        if (actor.state() instanceof ActorRecord.Placed(ProcessId at))
            cluster.ask(at, new DirectoryRequest.ActorStarted(spec.id(), actor.epoch()));
    }

    private ProcessId startExecutor() {
        ProcessId node = any(usable);
        ClusterView.Node host = cluster.state().members().get(node).node();
        return cluster.start(node, new ControlEntry.ExecutorJoined(request(), any(drivers), host));
    }

    private void endExecutor(ProcessId executor) {
        var down =
                new ControlEntry.ExecutorDown(executor, Cause.LEFT, "its job has ended", List.of(), Optional.empty());
        cluster.end(executor.node(), executor, down);
    }

    private ProcessId any(List<ProcessId> processes) {
        return processes.get(random.nextInt(processes.size()));
    }

    private UUID request() {
        return new UUID(1, ++ids);
    }
}
