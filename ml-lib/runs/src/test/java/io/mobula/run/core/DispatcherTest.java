package io.mobula.run.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.run.log.Failure;
import io.mobula.run.log.StepHistory.Losses;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Orders of events that the simulation seldom or never produces. */
class DispatcherTest {
    private static final Demand CPU = new Demand(Map.of("cpu", 1.0), 0);
    private static final Map<String, Map<String, Double>> NODES = Map.of("node", CPU.amounts());

    private final List<String> effects = new ArrayList<>();

    private final Dispatcher<String, String> dispatcher = new Dispatcher<>(new Dispatcher.Effects<>() {
        private int hosts;

        @Override
        public String startHost(String node) {
            return "host" + ++hosts;
        }

        @Override
        public void stopHost(String host) {
            effects.add("Stop " + host);
        }

        @Override
        public void send(String host, Order<String> order) {
            effects.add(order.getClass().getSimpleName() + " " + order.id().path());
        }

        @Override
        public void reserved(AttemptId id, String node) {
            effects.add("Reserved " + id.path());
        }

        @Override
        public void ended(AttemptId id, String result) {
            effects.add("Ended " + id.path() + " with " + result);
        }

        @Override
        public void lost(AttemptId id) {
            effects.add("Lost " + id.path());
        }

        @Override
        public void lostInDrain(AttemptId id) {
            effects.add("Drained " + id.path());
        }

        @Override
        public void withdrawn(AttemptId id) {
            effects.add("Withdrawn " + id.path());
        }
    });

    private static AttemptId id(String path) {
        return new AttemptId("run-" + path, path, 0, 1);
    }

    private void submitToOneCpu(boolean atMostOnce, boolean stopsOthers, String... paths) {
        dispatcher.tick(0, NODES);
        for (String path : paths)
            dispatcher.submit(new Request<>(id(path), path, CPU, atMostOnce, stopsOthers, "work"));
        dispatcher.dispatch();
        dispatcher.claimed("host1", List.of());
    }

    private void end(String host, String path, String result) {
        dispatcher.reported(host, new Report.Ended<>(id(path), result, 1_000));
    }

    private void assertEffects(String... expected) {
        dispatcher.dispatch();
        assertEquals(List.of(expected), effects);
        effects.clear();
    }

    @Test
    void onlyTheFirstResultOfTheChosenHostCounts() {
        submitToOneCpu(false, false, "a");
        assertEffects("Launch a");
        end("another", "a", "a stranger's");
        end("host1", "unknown", "nobody's");
        end("host1", "a", "the first");
        end("host1", "a", "the second");
        dispatcher.died("host1");
        dispatcher.claimed("host1", List.of(id("a")));
        assertEffects("Ended a with the first");
        assertTrue(dispatcher.isEmpty());
    }

    @Test
    void anAtMostOnceStepIsSentOnceAndOnlyAfterItsNodeIsRecorded() {
        submitToOneCpu(true, false, "a", "b");
        assertEffects("Reserved a");
        dispatcher.cancel(id("a"));
        dispatcher.launch(id("a"));
        assertEffects("Withdrawn a", "Reserved b");
        dispatcher.launch(id("b"));
        dispatcher.launch(id("b"));
        assertEffects("Launch b");
    }

    @Test
    void aFailureThatStopsOthersKeepsItsCpuUntilItIsRecordedOrItsHostDies() {
        submitToOneCpu(false, true, "a", "b", "c");
        assertEffects("Launch a");
        dispatcher.failing(id("a"));
        end("host1", "a", "a failure");
        assertEffects("Ended a with a failure");
        assertTrue(dispatcher.recorded(id("a")));
        assertEffects("Forget a", "Launch b");

        dispatcher.failing(id("b"));
        end("host1", "b", "a failure");
        dispatcher.died("host1");
        assertEffects("Ended b with a failure");
        dispatcher.claimed("host2", List.of());
        assertEffects("Launch c");
    }

    @Test
    void aRunThatIsGoneHearsNothingOfItsSteps() {
        submitToOneCpu(false, false, "sent", "queued");
        assertEffects("Launch sent");
        dispatcher.recorded(id("queued"));
        dispatcher.recorded(id("sent"));
        dispatcher.died("host1");
        assertEffects("Cancel sent");
        assertTrue(dispatcher.isEmpty());
    }

    @Test
    void inheritedStepsWaitForASilentHostAndAreLostOnlyWithIt() {
        dispatcher.inherit(Map.of("old", "node"), List.of(id("a"), id("unwanted")));
        dispatcher.recorded(id("unwanted"));
        dispatcher.tick(4_999, NODES);
        assertEquals(Map.of(), dispatcher.waits(5_000));
        dispatcher.tick(5_000, NODES);
        assertEquals(new Wait.ForNode("node"), dispatcher.waits(5_000).get("run-a"));
        assertEffects();
        dispatcher.died("old");
        assertEffects("Lost a");
        assertEquals(Map.of(), dispatcher.waits(5_000));
    }

    @Test
    void theQueuedStepsOfAPausedRunLetOthersPassAndKeepTheirTurn() {
        submitToOneCpu(false, false, "a", "cancelled", "b", "c");
        for (String run : List.of("run-a", "run-a", "run-cancelled")) dispatcher.pause(run);
        dispatcher.cancel(id("cancelled"));
        assertEffects("Withdrawn cancelled", "Launch b");
        for (String run : List.of("run-a", "run-a", "run-cancelled")) dispatcher.resume(run);
        end("host1", "b", "1");
        assertEffects("Ended b with 1", "Launch a");
        end("host1", "a", "2");
        assertEffects("Ended a with 2", "Launch c");
    }

    @Test
    void aLossAfterADrainIsNotBlamedOnTheStep() {
        submitToOneCpu(false, false, "a");
        assertEffects("Launch a");
        dispatcher.closing("host1");
        dispatcher.died("host1");
        assertEffects("Drained a");
        assertEquals(new Losses(10, 9), new Losses(9, 9).with(Failure.ofDrain("a"), true));
    }
}
