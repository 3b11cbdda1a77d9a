package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorHandle;
import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Task;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.SetUse;
import io.mobula.workflow.StepStatus.State;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Unedited runs that continue in a JVM in which their sets have another order. */
class SetOrderTest {
    private static final Signal<Integer> GO = Signal.of("go", Integer.class);
    private static final Set<String> REGIONS = Set.of("east", "west");

    /** Stands for the order that a JVM has chosen. */
    private static final List<String> ORDER = new ArrayList<>();

    /** All names share a bucket, so a hash set has them in the order in which they were added. */
    record Name(String text) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Name name && name.text.equals(text);
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }

    @TempDir
    private Path folder;

    /** Static, so that the code between steps can use it. */
    private static Mobula mobula;

    @BeforeEach
    void begin() {
        connect("ann", "bob", "cy");
    }

    private void connect(String... order) {
        ORDER.clear();
        ORDER.addAll(List.of(order));
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    private static Set<Name> names() {
        var names = new HashSet<Name>();
        for (String text : ORDER) names.add(new Name(text));
        return names;
    }

    private Run<String> start(Workflow.Durable<Void, String> code) {
        return Workflows.on(mobula).startOnce("key", Workflow.durable("job", code), null);
    }

    private Run<String> continueInOtherOrder(Workflow.Durable<Void, String> code) throws InterruptedException {
        Trace.awaitStep(start(code), "go", State.WAITING);
        close();
        connect("cy", "ann", "bob");
        return start(code);
    }

    private static String finish(Run<String> run) {
        run.send(GO, 1);
        return run.result(Duration.ofMinutes(1));
    }

    private static void assertStops(Run<String> run, String text) {
        WorkflowException stop = assertThrows(WorkflowException.class, () -> run.result(Duration.ofMinutes(1)));
        assertEquals(WorkflowException.Code.STEP_CODE_CHANGED, stop.code());
        assertTrue(stop.getMessage().contains(text), stop.getMessage());
    }

    @Test
    void aTaskIsFoundByTheValueOfItsRef() throws Exception {
        Run<String> run = continueInOtherOrder((w, _) -> {
            var results = new TreeMap<String, String>();
            for (String name : ORDER) {
                ObjectRef<String> ref = mobula.put(name);
                results.put(name, w.task("greet", () -> "hi " + ref.get()));
            }
            return results.toString() + w.signal(GO);
        });
        assertEquals("{ann=hi ann, bob=hi bob, cy=hi cy}1", finish(run));
    }

    @Test
    void aTaskWithEqualValuesInEachTurnKeepsItsTurnAfterAnInnerLoop() throws Exception {
        Run<String> run = continueInOtherOrder((w, _) -> {
            var tickets = new TreeMap<String, String>();
            String prefix = w.runId();
            for (String name : ORDER) {
                w.task("greet", () -> "hi " + name);
                for (String other : ORDER) w.task("introduce", () -> name + other);
                tickets.put(name, w.task("ticket", () -> StepContext.current().path() + " of " + prefix));
            }
            return tickets.toString() + w.signal(GO);
        });
        assertEquals("{ann=ticket of job-1, bob=ticket#2 of job-1, cy=ticket#3 of job-1}1", finish(run));
    }

    @Test
    void aTaskIsFoundByTheNameOfItsActor() throws Exception {
        Run<String> run = continueInOtherOrder((w, _) -> {
            var results = new TreeMap<String, String>();
            for (String name : ORDER) {
                ActorHandle<Object> actor = mobula.actor().name(name).detached().getOrStart(Object.class, Object::new);
                results.put(name, w.task("greet", () -> "hi " + actor.name().orElseThrow()));
            }
            return results.toString() + w.signal(GO);
        });
        assertEquals("{ann=hi ann, bob=hi bob, cy=hi cy}1", finish(run));
    }

    @Test
    void aListThatMayBePairedWithItsSetStopsTheRun() throws Exception {
        Run<String> run = continueInOtherOrder((w, _) -> {
            Set<Name> names = names();
            List<String> texts =
                    w.task("all", () -> names.stream().map(Name::text).toList());
            var results = new TreeMap<String, String>();
            for (Name name : names) results.put(name.text(), texts.get(results.size()));
            return results.toString() + w.signal(GO);
        });
        WorkflowException stop = assertThrows(WorkflowException.class, () -> run.result(Duration.ofMinutes(1)));
        assertEquals(WorkflowException.Code.STEP_CODE_CHANGED, stop.code());
        assertTrue(stop.getMessage().contains("step all: it has got a set or map in another order"), stop.getMessage());
        run.retryFrom("all");
        assertEquals("{ann=ann, bob=bob, cy=cy}1", finish(run));
    }

    @Test
    void anArrayInTheOrderOfASetStopsTheRunUntilItsUserKeepsIt() throws Exception {
        Run<String> run = continueInOtherOrder((w, _) -> {
            Set<Name> names = names();
            String[] texts = w.task("all", () -> names.stream().map(Name::text).toArray(String[]::new));
            int letters = 0;
            for (Name name : names) letters += name.text().length();
            return String.join(" ", texts) + " " + letters + " " + w.signal(GO);
        });
        WorkflowException stop = assertThrows(WorkflowException.class, () -> run.result(Duration.ofMinutes(1)));
        assertEquals(WorkflowException.Code.STEP_CODE_CHANGED, stop.code());
        run.retryKeeping("all");
        assertEquals("ann bob cy 8 1", finish(run));
    }

    @Test
    void aTaskWithoutAResultMayGetItsSetInAnotherOrder() throws Exception {
        Trace trace = Trace.in(folder);
        Run<String> run = continueInOtherOrder((w, _) -> {
            Set<Name> names = names();
            w.task("greet", () -> {
                for (Name name : names) trace.note(name.text());
            });
            return "done " + w.signal(GO);
        });
        assertEquals("done 1", finish(run));
        assertEquals(List.of("ann", "bob", "cy"), trace.words());
    }

    @Test
    void aListThatNothingPairsWithItsSetIsKept() throws Exception {
        Run<String> run = continueInOtherOrder((w, _) -> {
            Set<Name> names = names();
            return w.task("all", () -> names.stream().map(Name::text).sorted().toList()) + " " + w.signal(GO);
        });
        assertEquals("[ann, bob, cy] 1", finish(run));
    }

    @Test
    void aTextInTheOrderOfASetStopsTheRun() throws Exception {
        Run<String> run = continueInOtherOrder((w, _) -> {
            Set<Name> names = names();
            String header =
                    w.task("header", () -> names.stream().map(Name::text).collect(Collectors.joining(",")));
            return header + w.signal(GO) + names.iterator().next().text();
        });
        assertStops(run, "step header: it has got a set or map in another order");
    }

    @Test
    void aListInTheOrderOfAStaticSetStopsTheRunInAnotherProcess() throws Exception {
        Run<String> run = continueInOtherOrder((w, _) -> {
            List<String> all = w.task("all", () -> REGIONS.stream().toList());
            return REGIONS.iterator().next() + all.getFirst() + w.signal(GO);
        });
        assertStops(run, "in the order of a static set");
    }

    @Test
    void aSetThatIsSortedAtOnceDoesNotStopTheRun() throws Exception {
        Run<String> run = continueInOtherOrder((w, _) -> {
            var text = new StringBuilder()
                    .append(w.task("all", () -> REGIONS.stream().sorted().toList()));
            for (String region : REGIONS.stream().sorted().toList())
                text.append(region).append(w.task("one", () -> 1));
            return text.toString() + w.signal(GO);
        });
        assertEquals("[east, west]east1west11", finish(run));
    }

    @Test
    void aListFromASortedCopyDoesNotStopTheRun() throws Exception {
        Run<String> run = continueInOtherOrder((w, _) -> {
            List<String> all = w.task("all", () -> new ArrayList<>(new TreeSet<>(REGIONS)));
            List<String> keys = w.task("keys", () -> {
                var sizes = new TreeMap<String, Integer>();
                for (String region : new TreeSet<>(REGIONS)) sizes.put(region, region.length());
                return List.copyOf(sizes.keySet());
            });
            return all + " " + keys + REGIONS.stream().count() + w.signal(GO);
        });
        assertEquals("[east, west] [east, west]21", finish(run));
    }

    @Test
    void aListThatOnlyOneBranchSortsStopsTheRun() throws Exception {
        Run<String> run = continueInOtherOrder((w, _) -> {
            List<String> all = w.task("all", () -> List.copyOf(REGIONS.size() > 1 ? REGIONS : new TreeSet<>(REGIONS)));
            return REGIONS.iterator().next() + all.getFirst() + w.signal(GO);
        });
        assertStops(run, "in the order of a static set");
    }

    @Test
    void theConstantSetsOfATaskAreFound() {
        Task<Integer> task = () -> REGIONS.size() + ORDER.size();
        assertEquals(List.of(REGIONS), SetUse.constants(Body.of(task)));
    }

    @Test
    void tasksThatDoNotCaptureTheirItemsStopTheRunUntilItsUserKeepsThem() throws Exception {
        Run<String> run = continueInOtherOrder((w, _) -> {
            var ids = new TreeMap<String, UUID>();
            for (String name : Set.of("ann", "bob", "cy")) ids.put(name, w.task("id", UUID::randomUUID));
            return ids.keySet().toString() + w.signal(GO);
        });
        assertStops(run, "step id: it is in a loop over a set or a map, without a task that tells the turns apart");
        run.retryKeeping("id");
        assertEquals("[ann, bob, cy]1", finish(run));
    }

    private static String askEach(Steps w) {
        var answers = new TreeMap<String, Integer>();
        for (String region : REGIONS) answers.put(region, w.signal(GO));
        return new TreeSet<>(answers.values()).toString();
    }

    @Test
    void aSignalForEachItemStopsTheRunOnlyInAnotherProcess() throws Exception {
        Workflow.Durable<Void, String> code = (w, _) -> askEach(w);
        Run<String> first = start(code);
        first.send(GO, 1);
        Trace.awaitStep(first, "go#2", State.WAITING);
        first.cancel();
        assertThrows(WorkflowException.class, first::result);
        first.retry();
        assertEquals("[1]", finish(first));
        first.delete();

        Run<String> second = start(code);
        second.send(GO, 1);
        Trace.awaitStep(second, "go#2", State.WAITING);
        close();
        begin();
        assertStops(start(code), "tells the turns apart");
    }

    @Test
    void loopsThatAReplayCanFollowDoNotStopTheRun() throws Exception {
        Run<String> run = continueInOtherOrder((w, _) -> {
            var greeted = new TreeSet<String>();
            for (String name : Map.of("ann", 1, "bob", 2).keySet()) {
                greeted.add(w.task("greet", () -> name));
                var _ = w.random();
                w.sleep("first", Duration.ZERO);
                w.sleep("first", Duration.ZERO);
            }
            return greeted.toString() + w.signal(GO);
        });
        assertEquals("[ann, bob]1", finish(run));
    }

    @Test
    void aBlindLoopIsAlsoFoundInForEachInAStreamAndInACopy() throws Exception {
        List<Workflow.Durable<Void, String>> loops = List.of(
                (w, _) -> {
                    Map.of("ann", 1, "bob", 2).forEach((_, _) -> w.task("id", UUID::randomUUID));
                    return "" + w.signal(GO);
                },
                (w, _) -> REGIONS.stream()
                                .map(_ -> w.task("id", UUID::randomUUID))
                                .toList() + "" + w.signal(GO),
                (w, _) -> {
                    for (String _ : List.copyOf(REGIONS)) w.task("id", UUID::randomUUID);
                    return "" + w.signal(GO);
                });
        for (Workflow.Durable<Void, String> loop : loops) {
            Run<String> run = continueInOtherOrder(loop);
            assertStops(run, "tells the turns apart");
            run.delete();
        }
    }

    @Test
    void aCountedLoopBesideOrWithinALoopOverASetDoesNotStopTheRun() throws Exception {
        Run<String> run = continueInOtherOrder((w, _) -> {
            int sum = 0;
            for (String region : REGIONS) {
                sum += w.task("size", () -> region.length());
                for (int i = 0; i < 2; i++) sum += w.task("poll", () -> 1);
            }
            for (int i = 0; i < 2; i++) sum += w.task("last", () -> 1);
            return sum + " " + w.signal(GO);
        });
        assertEquals("14 1", finish(run));
    }
}
