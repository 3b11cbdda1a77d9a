package io.mobula.run.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The steps that the dispatcher reports to the autoscaler. */
class QueuedStepsTest {
    private static final Map<String, Double> CPU = Map.of("cpu", 1.0);

    private static final class SilentEffects implements Dispatcher.Effects<String, String> {
        @Override
        public String startHost(String node) {
            return "host";
        }

        @Override
        public void stopHost(String host) {}

        @Override
        public void send(String host, Order<String> order) {}

        @Override
        public void reserved(AttemptId id, String node) {}

        @Override
        public void ended(AttemptId id, String result) {}

        @Override
        public void lost(AttemptId id) {}

        @Override
        public void withdrawn(AttemptId id) {}
    }

    @Test
    void aStepThatAHostGaveBackCountsUntilItRuns() {
        var dispatcher = new Dispatcher<>(new SilentEffects());
        var id = new AttemptId("run", "step", 0, 1);
        dispatcher.tick(0, Map.of("node", CPU));
        dispatcher.submit(new Request<>(id, "step", new Demand(CPU, 0), false, false, "work"));
        dispatcher.dispatch();
        assertEquals(Map.of(CPU, 1), dispatcher.queued());

        dispatcher.claimed("host", List.of());
        dispatcher.dispatch();
        assertEquals(Map.of(), dispatcher.queued());

        dispatcher.reported("host", new Report.Returned<>(id));
        assertEquals(Map.of(CPU, 1), dispatcher.queued());
        dispatcher.dispatch();
        assertEquals(Map.of(CPU, 1), dispatcher.queued());

        dispatcher.begun(id);
        assertEquals(Map.of(), dispatcher.queued());
    }
}
