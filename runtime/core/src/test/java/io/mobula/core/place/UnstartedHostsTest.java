package io.mobula.core.place;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.rule.RetryRule;
import io.mobula.core.control.ClusterView;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.TaskId;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Lifetime;
import io.mobula.core.message.Precedence;
import io.mobula.core.message.Selector;
import io.mobula.core.message.Work;
import io.mobula.core.owner.OwnedTask;
import io.mobula.core.owner.Shape;
import io.mobula.core.owner.TaskOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests which of ten nodes, each with four CPUs, are asked to start an executor. The last has a label. */
class UnstartedHostsTest {
    private record EmptyWork() implements Work {
        @Override
        public long sizeBytes() {
            return 0;
        }
    }

    private static final ProcessId JOB = ProcessId.driver(1);
    private static final int NODES = 10;
    private static final Shape PACKED = new Shape(1, demand(1), Shape.Anywhere.ANYWHERE);
    private static final Shape SPREAD = new Shape(2, demand(1), Shape.Anywhere.SPREAD);

    private final List<Integer> asked = new ArrayList<>();
    private final List<Integer> preparing = new ArrayList<>();
    private final List<Integer> went = new ArrayList<>();
    private final List<Failure> failures = new ArrayList<>();
    private final Set<Integer> started = new TreeSet<>();
    private Placer placer = placer(0);
    private long numbers;
    private long now;
    private int recalled;

    private Placer placer(long order) {
        class RecordingEffects implements PlaceEffects, PlaceShell {
            @Override
            public PlaceShell shell() {
                return this;
            }

            @Override
            public void startExecutor(ProcessId node, ProcessId job) {
                asked.add(node.number());
            }

            @Override
            public void prepare(ProcessId executor) {
                preparing.add(executor.number());
            }

            @Override
            public void declare(ProcessId host, Shape shape) {}

            @Override
            public void moveAway(ProcessId host, int shape) {}

            @Override
            public void recall(ProcessId host, int shape, int count) {
                recalled += count;
            }

            @Override
            public void assign(OwnedTask task, ProcessId host) {
                went.add(host.number());
            }

            @Override
            public void unplaceable(OwnedTask task, Failure failure) {
                failures.add(failure);
            }

            @Override
            public long nowNanos() {
                return now;
            }

            @Override
            public void checkGraceAt(long nanos) {}
        }
        var fresh = new Placer(new Placer.Settings(order, 1_000), new RecordingEffects());
        fresh.handle(new PlaceEvent.Viewed(view()));
        return fresh;
    }

    private static Demand demand(int cpus, String... others) {
        var amounts = new TreeMap<String, Long>();
        amounts.put("cpu", cpus * Demand.UNIT);
        for (String other : others) amounts.put(other, 1L);
        return new Demand(amounts.entrySet().stream()
                .map(one -> new Demand.Amount(one.getKey(), one.getValue()))
                .toList());
    }

    private static ProcessId executor(int node) {
        return new ProcessId(ProcessId.Kind.NODE, node, 1, 1);
    }

    private ClusterView view() {
        var hosts = new ArrayList<ClusterView.Node>();
        var others = new ArrayList<ClusterView.Node>();
        for (int i = 1; i <= NODES; i++) {
            Demand capacity = i == NODES ? demand(4, "label:zone=b") : demand(4);
            ProcessId process = started.contains(i) ? executor(i) : ProcessId.node(i, 1);
            (started.contains(i) ? hosts : others)
                    .add(new ClusterView.Node(process, "node-" + i, "h", "h:1", "", capacity, false, 1));
        }
        return new ClusterView(1, hosts, List.of(), List.of(), others, List.of());
    }

    private void starts(int node) {
        isListed(node);
        placer.handle(new PlaceEvent.Prepared(executor(node)));
    }

    private void isListed(int node) {
        started.add(node);
        placer.handle(new PlaceEvent.Viewed(view()));
    }

    private void answers(int node, Shape shape) {
        placer.handle(new PlaceEvent.CreditsReturned(executor(node), shape.number(), 1));
    }

    private void queue(Shape shape, int count) {
        for (int i = 0; i < count; i++) {
            long number = ++numbers;
            var options = new TaskOptions("t", shape, 3, RetryRule.NONE, Precedence.NORMAL, Lifetime.JOB);
            placer.handle(new PlaceEvent.Queued(new OwnedTask(
                    JOB,
                    number,
                    TaskId.root(JOB).child(number, 0),
                    JOB,
                    options,
                    new EmptyWork(),
                    List.of(),
                    List.of(),
                    new io.mobula.core.message.Outcome[0],
                    Long.MAX_VALUE,
                    0,
                    "")));
        }
    }

    @Test
    void tasksOneAfterTheOtherUseOneNode() {
        assertEquals(List.of(), asked);
        queue(PACKED, 1);
        starts(1);
        for (int i = 0; i < 100; i++) {
            answers(1, PACKED);
            queue(PACKED, 1);
        }
        assertEquals(List.of(1), asked);
        assertEquals(101, went.size());
    }

    @Test
    void ownersBeginAtDifferentNodes() {
        placer = placer(3);
        queue(PACKED, 1);
        assertEquals(List.of(4), asked);
    }

    @Test
    void manyTasksStartAllNodesAtOnce() {
        queue(PACKED, 1_000);
        assertEquals(IntStream.rangeClosed(1, NODES).boxed().toList(), asked);
    }

    @Test
    void aFewTasksStartAsManyNodesAsTheyWouldFillByHalf() {
        queue(PACKED, 5);
        assertEquals(List.of(1, 2, 3), asked);
        List.of(2, 1, 3).forEach(this::starts);
        assertEquals(List.of(1, 2, 3), asked, "nodes that arrive after the tasks have gone start no others");
        assertEquals(5, went.size());
    }

    @Test
    void tasksThatWaitOnAHostStartOthers() {
        queue(PACKED, 1);
        starts(1);
        placer.handle(new PlaceEvent.WindowChanged(executor(1), PACKED.number(), 100));
        queue(PACKED, 7);
        assertEquals(8, went.size());
        assertEquals(List.of(1, 2, 3, 4), asked);
    }

    @Test
    void aTaskThatCannotStartOnItsHostMovesToANewOne() {
        starts(1);
        queue(PACKED, 1);
        now = Recalls.PERIOD_NANOS;
        placer.handle(new PlaceEvent.GraceChecked(now));
        assertEquals(1, recalled);
        assertEquals(List.of(), asked, "the task may be running");
        placer.handle(new PlaceEvent.Crowded(executor(1), PACKED.number()));
        answers(1, PACKED);
        queue(PACKED, 1);
        assertEquals(List.of(2), asked);
        starts(2);
        assertEquals(List.of(1, 2), went);
    }

    @Test
    void spreadTasksGetANodeEachAlsoOneAfterTheOther() {
        for (int i = 1; i <= 3; i++) {
            queue(SPREAD, 1);
            starts(asked.getLast());
            answers(went.getLast(), SPREAD);
        }
        assertEquals(3, asked.size());
        assertEquals(asked, went);
    }

    @Test
    void aTaskWaitsForThePreferredNodeButNotForEver() {
        starts(1);
        String wish = Selector.parse("zone=b").terms().getFirst().asPreference();
        queue(new Shape(3, demand(1, wish), Shape.Anywhere.ANYWHERE), 1);
        assertEquals(List.of(NODES), asked);
        assertEquals(List.of(), went);
        now = UnstartedHosts.START_NANOS;
        placer.handle(new PlaceEvent.GraceChecked(now));
        assertEquals(List.of(1), went);
    }

    @Test
    void aNodeThatIsOutOfReachOrOverdueIsReplaced() {
        queue(PACKED, 1);
        placer.handle(new PlaceEvent.OutOfReach(ProcessId.node(1, 1)));
        assertEquals(List.of(1, 2), asked);
        now = UnstartedHosts.START_NANOS;
        placer.handle(new PlaceEvent.GraceChecked(now));
        assertEquals(List.of(1, 2, 3), asked);
        starts(2);
        assertEquals(List.of(2), went);
    }

    /** Node 1 has answered and is full, one task waits, and the view has just listed the executor of node 2. */
    private void growToTheSecondNode() {
        starts(1);
        queue(PACKED, 1);
        answers(1, PACKED);
        queue(PACKED, 5);
        went.clear();
        isListed(2);
    }

    @Test
    void aNewExecutorGetsNoTaskUntilItIsPreparedWhileAnotherHostAnswers() {
        growToTheSecondNode();
        assertEquals(List.of(2), preparing);
        List<Integer> before = List.copyOf(asked);
        placer.handle(new PlaceEvent.Viewed(view()));
        assertEquals(List.of(2), preparing);
        assertEquals(before, asked, "no further node replaces it");

        answers(1, PACKED);
        assertEquals(List.of(1), went);
        placer.handle(new PlaceEvent.Prepared(executor(2)));
        queue(PACKED, 1);
        assertEquals(List.of(1, 2), went);
    }

    @Test
    void theFirstExecutorsOfAJobGetTasksAtOnce() {
        queue(PACKED, 8);
        isListed(1);
        isListed(2);
        assertEquals(List.of(), preparing);
        assertEquals(List.of(1, 1, 1, 1, 2, 2, 2, 2), went);
    }

    @Test
    void anExecutorThatNeverAnswersIsNotAwaitedForEver() {
        growToTheSecondNode();
        now = UnstartedHosts.START_NANOS;
        placer.handle(new PlaceEvent.GraceChecked(now));
        assertEquals(List.of(2), went);
    }

    @Test
    void aPreparingExecutorThatIsOutOfReachGetsTasksWhenItIsReached() {
        growToTheSecondNode();
        placer.handle(new PlaceEvent.OutOfReach(executor(2)));
        assertEquals(List.of(), went);
        placer.handle(new PlaceEvent.Reached(executor(2)));
        assertEquals(List.of(2), went);
    }

    @Test
    void theAnswerOfAnExecutorBringsBackNoDeadHost() {
        growToTheSecondNode();
        placer.handle(new PlaceEvent.HostDied(executor(1)));
        placer.handle(new PlaceEvent.Prepared(executor(2)));
        queue(PACKED, 10);
        assertEquals(List.of(2, 2, 2, 2), went);
    }

    @Test
    void anExecutorThatDiesWhileItPreparesGetsNoTask() {
        growToTheSecondNode();
        placer.handle(new PlaceEvent.HostDied(executor(2)));
        placer.handle(new PlaceEvent.Prepared(executor(2)));
        now = UnstartedHosts.START_NANOS;
        placer.handle(new PlaceEvent.GraceChecked(now));
        assertEquals(List.of(), went);
    }

    @Test
    void aTaskThatFitsNowhereStartsNothingAndFails() {
        queue(new Shape(3, demand(8), Shape.Anywhere.ANYWHERE), 1);
        placer.handle(new PlaceEvent.GraceChecked(1_000));
        assertEquals(List.of(), asked);
        assertEquals(
                "the nearest is node-1 with 4 cpu, which lacks 4 cpu",
                ((Failure.Infeasible) failures.getFirst()).nearest());
    }
}
