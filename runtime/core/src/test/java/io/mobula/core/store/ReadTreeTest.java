package io.mobula.core.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.core.id.ProcessId;
import io.mobula.core.store.ReadTree.Place;
import io.mobula.core.store.ReadTree.Reader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReadTreeTest {
    private final ReadTree<Integer> tree = new ReadTree<>();

    private static ProcessId node(int number) {
        return ProcessId.node(number, 1);
    }

    private List<Place<Integer>> ask(int turn) {
        return tree.asked(turn, new Reader(node(turn), false));
    }

    private static Place<Integer> atSource(int turn) {
        return new Place<>(turn, Optional.empty());
    }

    private static Place<Integer> at(int copy, int turn) {
        return new Place<>(turn, Optional.of(node(copy)));
    }

    @Test
    void theSourceServesTwoAndThenSendsOthersToThem() {
        assertEquals(List.of(atSource(1)), ask(1));
        assertEquals(List.of(atSource(2)), ask(2));
        for (int turn = 3; turn <= 8; turn++) assertEquals(List.of(), ask(turn));
        assertEquals(List.of(at(1, 3), at(1, 4)), tree.ended(1, true));
        assertEquals(List.of(at(2, 5), atSource(6), at(2, 7)), tree.ended(2, true));
        assertEquals(List.of(at(3, 8)), tree.ended(3, true));
        for (int turn = 4; turn <= 8; turn++) assertEquals(List.of(), tree.ended(turn, true));
        assertTrue(tree.isIdle());
    }

    private List<Place<Integer>> askAndForward(int turn) {
        return tree.asked(turn, new Reader(node(turn), true));
    }

    @Test
    void readersThatForwardFormAChainWhichBranchesAtItsLongest() {
        assertEquals(List.of(atSource(1)), askAndForward(1));
        for (int turn = 2; turn <= ReadTree.MAX_HOPS; turn++)
            assertEquals(List.of(at(turn - 1, turn)), askAndForward(turn));
        assertEquals(List.of(at(1, 100)), askAndForward(100));
        assertEquals(List.of(at(100, 101)), askAndForward(101));
    }

    @Test
    void aThousandReadersThatForwardAllBeginAtOnce() {
        for (int turn = 1; turn <= 1000; turn++)
            assertEquals(1, askAndForward(turn).size());
    }

    @Test
    void aReaderOfAnEarlierReleaseGetsNoIncompleteCopy() {
        askAndForward(1);
        assertEquals(List.of(atSource(2)), ask(2));
        assertEquals(List.of(), ask(3));
    }

    @Test
    void aReaderThatBeginsAgainDoesNotWaitForItsOwnReader() {
        askAndForward(1);
        askAndForward(2);
        askAndForward(3);
        tree.ended(2, false);
        assertEquals(List.of(atSource(2)), askAndForward(2));
    }

    @Test
    void aCopyThatSomebodyMissedIsNotNamedAgain() {
        ask(1);
        ask(2);
        tree.ended(1, true);
        assertEquals(List.of(at(1, 3)), ask(3));
        assertEquals(List.of(), tree.ended(3, false));
        assertEquals(atSource(3), tree.insisted(3, new Reader(node(3), false)));
        assertEquals(List.of(), ask(4), "the source has two readers, and nobody else has it");
        assertEquals(List.of(at(3, 4)), tree.ended(3, true));
    }

    @Test
    void aProcessThatAsksOrIsLostHasNoCopy() {
        ask(1);
        ask(2);
        tree.ended(1, true);
        assertEquals(List.of(atSource(1)), ask(1), "it has lost its own and is not sent to itself");
        tree.ended(1, true);
        assertEquals(List.of(), tree.lost(node(1)));
        assertEquals(List.of(atSource(3)), ask(3));
    }

    @Test
    void nobodyIsSentToADriver() {
        ask(1);
        tree.asked(2, new Reader(ProcessId.driver(1), false));
        ask(3);
        assertEquals(List.of(atSource(3)), tree.ended(2, true));
    }

    @Test
    void aCopyOnTheReadersOwnMachineComesFirst() {
        for (int turn = 1; turn <= 3; turn++) ask(turn);
        tree.ended(1, true);
        tree.ended(2, true);
        var executor = new ProcessId(ProcessId.Kind.NODE, 2, 5, 1);
        assertEquals(List.of(new Place<>(9, Optional.of(node(2)))), tree.asked(9, new Reader(executor, false)));
    }

    @Test
    void aReaderIsServedAtOnceWhenTheQueueIsFull() {
        for (int turn = 0; turn < ReadTree.PLACES + ReadTree.MAX_WAITING; turn++) ask(turn);
        assertEquals(List.of(atSource(5000)), ask(5000));
    }

    /** Each read takes one round. In each round the copies at least double, and the source sends about one. */
    @Test
    void aThousandReadersNeedALogarithmicNumberOfRounds() {
        var reading = new ArrayList<Place<Integer>>();
        for (int turn = 1; turn <= 1000; turn++) reading.addAll(ask(turn));
        int rounds = 0;
        int fromSource = 0;
        for (int whole = 0; whole < 1000; rounds++) {
            var ending = List.copyOf(reading);
            reading.clear();
            for (Place<Integer> place : ending) {
                whole++;
                if (place.copy().isEmpty()) fromSource++;
                reading.addAll(tree.ended(place.turn(), true));
            }
        }
        assertTrue(tree.isIdle());
        assertTrue(rounds <= 10, rounds + " rounds");
        assertTrue(fromSource <= 2 + rounds, fromSource + " from the source");
    }

    /** Drives a tree with events in any order, and tracks its assignments. */
    private static final class Model {
        final ReadTree<Integer> tree = new ReadTree<>();
        final Map<Integer, ProcessId> waiting = new LinkedHashMap<>();
        final Map<Integer, Place<Integer>> reading = new LinkedHashMap<>();
        final Set<Integer> insisting = new HashSet<>();

        void placed(List<Place<Integer>> places) {
            for (Place<Integer> place : places) {
                ProcessId reader = waiting.remove(place.turn());
                assertTrue(reader != null, "turn " + place.turn() + " does not wait");
                assertFalse(place.copy().equals(Optional.of(reader)), "sent to itself");
                reading.put(place.turn(), place);
            }
        }

        long at(Optional<ProcessId> copy) {
            return reading.values().stream()
                    .filter(place -> place.copy().equals(copy) && !insisting.contains(place.turn()))
                    .count();
        }

        void validate() {
            for (Place<Integer> place : reading.values()) assertTrue(at(place.copy()) <= ReadTree.PLACES);
            assertTrue(waiting.isEmpty() || !reading.isEmpty(), "they wait for nobody");
            assertEquals(waiting.isEmpty() && reading.isEmpty(), tree.isIdle());
        }
    }

    @Test
    void readersPerCopyAreLimitedAndNoneWaitsNeedlessly() {
        for (int seed = 0; seed < 300; seed++) {
            var random = new Random(seed);
            var model = new Model();
            for (int turn = 0; turn < 400; turn++) {
                step(model, random, turn);
                model.validate();
            }
            while (!model.reading.isEmpty()) {
                end(model, model.reading.keySet().iterator().next(), random.nextBoolean());
                model.validate();
            }
            assertTrue(model.tree.isIdle(), "seed " + seed);
        }
    }

    private static void step(Model model, Random random, int turn) {
        ProcessId process = node(random.nextInt(30));
        List<Integer> open = new ArrayList<>(model.reading.keySet());
        open.addAll(model.waiting.keySet());
        int any = open.isEmpty() ? -1 : open.get(random.nextInt(open.size()));
        switch (random.nextInt(8)) {
            case 0, 1, 2 -> {
                model.waiting.put(turn, process);
                model.placed(model.tree.asked(turn, new Reader(process, false)));
            }
            case 3, 4, 5 -> end(model, any, random.nextInt(4) > 0);
            case 6 -> {
                end(model, any, false);
                model.insisting.add(turn);
                model.reading.put(turn, model.tree.insisted(turn, new Reader(process, false)));
            }
            default -> model.placed(model.tree.lost(process));
        }
    }

    private static void end(Model model, int turn, boolean whole) {
        model.waiting.remove(turn);
        model.reading.remove(turn);
        model.placed(model.tree.ended(turn, whole));
    }
}
