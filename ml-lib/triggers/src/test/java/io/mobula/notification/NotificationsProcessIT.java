package io.mobula.notification;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.Mobula;
import io.mobula.cluster.TestCluster;
import io.mobula.workflow.Signal;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Notifications that a control node sends. */
@Tag("slow")
@Timeout(300)
@Tag("pipeline")
class NotificationsProcessIT {
    private static final Signal<Boolean> APPROVE = Signal.of("approve", Boolean.class);

    @Test
    void aMessageSurvivesTheDeathOfItsSenderDuringAnAttempt() throws Exception {
        try (var receiver = new Receiver();
                TestCluster cluster = TestCluster.start(1);
                Mobula mobula = cluster.connect()) {
            mobula.secrets().set("url", receiver.url("/").toString());
            Notifications notifications = Notifications.on(mobula);
            notifications.set(
                    Notification.of("team", Channel.webhookInSecret("url").timeout(Duration.ofSeconds(10))));
            assertEquals(Delivery.Outcome.DELIVERED, notifications.test("team").outcome());
            assertEquals("test", receiver.next().text("/type"));

            mobula.secrets().set("url", receiver.url(Receiver.SILENT).toString());
            var _ = Workflows.on(mobula).start(Workflow.durable("release", (w, _) -> w.signal(APPROVE)), null);
            Receiver.Request unanswered = receiver.next();
            assertEquals("mobula runs signal release-1 approve JSON", unanswered.text("/data/events/0/command"));
            mobula.secrets().set("url", receiver.url("/").toString());
            cluster.killExecutors(cluster.nodes().getFirst().name());

            assertEquals(unanswered.body(), receiver.next().body());
            while (notifications.status("team").unsent() > 0) Thread.sleep(100);
            assertEquals(2, notifications.status("team").deliveries().getFirst().attempts());
            assertEquals(0, receiver.requests.size());
        }
    }
}
