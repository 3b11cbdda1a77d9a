package io.mobula.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.cluster.TestCluster;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class TracesProcessIT {
    @Test
    void oneSettingOfTheClusterTracesTheDriverAndItsExecutors() throws Exception {
        try (var collector = new TestCollector();
                var cluster = TestCluster.start(
                        1, "traces.otlp-endpoint=" + collector.url() + "/v1/traces", "traces.service-name=shop");
                Mobula mobula = cluster.connect()) {
            TracedPrograms.nest(mobula);
            List<String> ids = TracedPrograms.useOwnSpans(mobula);
            Workflow<Void, Integer> workflow = Workflow.durable("short", (w, _) -> w.task("one", () -> 1));
            Workflows.on(mobula).start(workflow, null).result();

            collector.expect("""
                    run short
                      step one
                        short/one
                    submit first
                      first
                    """ + TracedPrograms.NESTED + "submit second\n  second\n");
            TracedPrograms.checkOwnSpans(ids, collector);
            Map<String, String> ofDriver = collector.named("submit outer").attributes();
            assertEquals("shop", ofDriver.get("service.name"));
            assertTrue(ofDriver.get("service.instance.id").startsWith("driver-"), ofDriver::toString);
            assertEquals("node-1", collector.named("outer").attributes().get("mobula.node"));
        }
    }
}
