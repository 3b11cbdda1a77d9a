package io.mobula.core.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.core.control.ControlEvent.Cause;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.DirectoryEntry;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.directory.Sample;
import io.mobula.core.directory.SavedSnapshot;
import io.mobula.core.durable.CopyRules;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.DurableValue;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The leader's answers about durable values (KEEP-7), compared with a search through the whole log. */
class NamedValuesTest {
    private static final ProcessId FIRST = ProcessId.node(1, 1);

    private ControlState state = ControlState.EMPTY;
    private NamedValues values = new NamedValues(state);
    private long ids;

    private static DurableValue value(int number) {
        return new DurableValue("%064x".formatted(number * 0x9e3779b97f4a7c15L), number);
    }

    private static List<DurableValue> values(int from, int until) {
        return IntStream.range(from, until).mapToObj(NamedValuesTest::value).toList();
    }

    private static NavigableSet<String> hashes(List<DurableValue> copies) {
        return new TreeSet<>(copies.stream().map(DurableValue::sha256).toList());
    }

    private EntryAnswer log(ControlEntry entry) {
        ControlState.Applied applied = state.apply(entry);
        state = applied.state();
        values.applied(state);
        return applied.answer();
    }

    private void ask(DirectoryRequest request) {
        log(new ControlEntry.Directed(List.of(new DirectoryEntry.Asked(request))));
    }

    private void join(int number) {
        log(ControlStateTest.joining("n" + number, ++ids));
    }

    private ProcessId startJob(DurableValue jar) {
        var code = List.of(new Job.CodePart("program.jar", jar.sha256(), jar.sizeBytes()));
        return log(new ControlEntry.JobStarted(new UUID(1, ++ids), new Job("job", FIRST, code)))
                .process()
                .orElseThrow();
    }

    private void startDetached(ProcessId job, List<DurableValue> captured) {
        var spec = Sample.Spec.of(++ids)
                .of(job)
                .by(job)
                .named("a" + ids)
                .asDetached()
                .spec();
        ask(new DirectoryRequest.CreateActor(spec.with(captured), Sample.FACTORY));
    }

    private List<ActorRecord> livingActors() {
        return state.directory().view().actors().values().stream()
                .filter(actor -> !actor.isDead())
                .toList();
    }

    private Set<DurableValue> answers(ProcessId node, NavigableSet<String> copies) {
        var all = new HashSet<DurableValue>();
        for (var next = Optional.of(ValueQuestion.about(copies)); next.isPresent(); ) {
            List<DurableValue> part = values.answer(node, next.get());
            assertTrue(Math.max(part.size(), next.get().copies().size()) <= ValueQuestion.PART);
            all.addAll(part);
            next = next.get().next(part, copies);
        }
        return all;
    }

    private void assertAnswered(ProcessId node, NavigableSet<String> copies) {
        var named = new HashSet<DurableValue>();
        for (ActorRecord actor : livingActors()) {
            named.addAll(actor.spec().values());
            if (state.directory().creations().get(actor.id()).snapshot() instanceof SavedSnapshot.InFile saved)
                named.add(saved.file());
            for (Job.CodePart part : state.job(actor.spec().job()).orElseThrow().code())
                named.add(new DurableValue(part.sha256(), part.sizeBytes()));
        }
        assertEquals(named, Set.copyOf(values.all()));
        ClusterView view = state.published().view();
        List<String> staying = view.nodes().stream()
                .filter(one -> !view.isToldToLeave(one.process()))
                .map(ClusterView.Node::name)
                .toList();
        named.removeIf(value -> !copies.contains(value.sha256())
                && CopyRules.ranked(value, staying).stream()
                        .limit(CopyRules.COPIES)
                        .noneMatch(view.nameOf(node)::equals));
        assertEquals(named, answers(node, copies));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void aNodeHearsOfItsCopiesAndOfWhatItMustKeepWhileNodesJobsAndLeadersChange(long seed) {
        var random = new Random(seed);
        for (int step = 0; step < 300; step++) {
            change(random);
            int from = random.nextInt(60);
            for (ProcessId node : state.members().keySet()) assertAnswered(node, hashes(values(from, from + 5)));
        }
        assertFalse(livingActors().isEmpty());
    }

    private void change(Random random) {
        List<ProcessId> nodes = List.copyOf(state.members().keySet());
        List<ProcessId> jobs = List.copyOf(state.jobs().keySet());
        List<ActorRecord> actors = livingActors();
        int choice = random.nextInt(12);
        if (nodes.isEmpty() || choice < 2) join(random.nextInt(7));
        else if (jobs.isEmpty() || choice == 2) startJob(value(random.nextInt(10)));
        else if (choice == 3) log(new ControlEntry.DriverDown(any(jobs, random), Cause.LEFT, ""));
        else if (choice == 4) log(new ControlEntry.NodeDown(any(nodes, random), Cause.LEFT, ""));
        else if (choice == 5)
            log(new ControlEntry.NodeDraining(
                    new Draining(any(nodes, random), any(List.of(Draining.Aim.values()), random), 0)));
        else if (choice == 6) log(new ControlEntry.NodeUndrained(any(nodes, random)));
        else if (choice == 7 && random.nextInt(4) == 0) values = new NamedValues(state);
        else if (choice == 8 && !actors.isEmpty()) save(any(actors, random), random);
        else if (actors.size() < 8)
            startDetached(any(jobs, random), List.of(value(random.nextInt(60)), value(random.nextInt(60))));
        else ask(new DirectoryRequest.EndActor(any(actors, random).id(), ActorEnd.KILLED, ""));
    }

    private void save(ActorRecord actor, Random random) {
        SavedSnapshot snapshot =
                random.nextInt(4) == 0 ? SavedSnapshot.none() : new SavedSnapshot.InFile(value(random.nextInt(60)));
        ask(new DirectoryRequest.SaveSnapshot(actor.id(), actor.epoch(), ++ids, snapshot));
    }

    private static <T> T any(List<T> all, Random random) {
        return all.get(random.nextInt(all.size()));
    }

    @Test
    void longQuestionsAndAnswersComeInParts() {
        for (int i = 1; i <= 4; i++) join(i);
        ProcessId job = startJob(value(0));
        for (int i = 0; i < 30; i++) startDetached(job, values(100 * i, 100 * i + 100));
        assertEquals(30, livingActors().size());
        for (List<DurableValue> copies :
                List.of(values(0, 0), values(0, 1_000), values(0, 3_000), values(2_900, 9_000)))
            assertAnswered(FIRST, hashes(copies));
    }

    @Test
    void aJarOfManyJobsIsOneValueAndIsNamedUntilTheirLastActorEnds() {
        join(1);
        for (int i = 0; i < 50; i++) {
            ProcessId job = startJob(value(7));
            startDetached(job, List.of());
            log(new ControlEntry.DriverDown(job, Cause.LEFT, ""));
        }
        ValueQuestion question = ValueQuestion.about(hashes(List.of(value(7))));
        for (ActorRecord actor : livingActors()) {
            assertEquals(List.of(value(7)), values.answer(FIRST, question));
            assertFalse(values.allowsDeletion(question));
            ask(new DirectoryRequest.EndActor(actor.id(), ActorEnd.KILLED, ""));
        }
        assertEquals(List.of(), values.answer(FIRST, question));
        assertTrue(values.allowsDeletion(question));
    }
}
