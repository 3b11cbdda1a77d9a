package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.notification.Channel;
import io.mobula.notification.Notification;
import io.mobula.notification.Notifications;
import io.mobula.run.cli.TextTerminal;
import io.mobula.trigger.Trigger;
import io.mobula.trigger.Triggers;
import io.mobula.workflow.RunStatus;
import io.mobula.workflow.RunsCommand;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class RolloutFollowersTest {
    private static final Workflow<@Nullable Void, String> ALERT =
            Workflow.durable("alert", Void.class, (w, _) -> w.cause().run());

    @Test
    void aTriggerAndANotificationFollowAFailedRollout(@TempDir Path folder) throws Exception {
        Path told = folder.resolve("told");
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
                Serve serve = Serve.on(mobula)) {
            Triggers.on(mobula).set(Trigger.after("rolled-back", "rollout.model", RunStatus.State.FAILED), ALERT);
            Channel touch = Channel.command("touch", told.toString());
            Notifications.on(mobula).set(Notification.of("team", touch).on(Notification.Event.FAILED));
            Deployment<String> model = serve.deployment("model", String.class);
            model.deploy(() -> "one");
            assertThrows(
                    ServeException.class,
                    () -> model.canary(10).deploy(() -> {
                        throw new IOException("no model here");
                    }));

            Workflows workflows = Workflows.on(mobula);
            ServeFixture.until(
                    () -> Files.exists(told) && workflows.find("alert-1").isPresent());
            assertEquals(
                    "rollout.model-1",
                    workflows.find(ALERT, "alert-1").orElseThrow().result());
            String failed = show(mobula, "rollout.model-1");
            assertTrue(failed.contains("deploy a corrected version") && !failed.contains("runs retry"), failed);

            model.canary(10).deploy(() -> "two");
            ServeFixture.until(() -> workflows.find("rollout.model-2").isPresent()
                    && show(mobula, "rollout.model-2").contains("decision '{\"percent\": 100}' --local` promotes"));
        }
    }

    private static String show(Mobula mobula, String run) {
        var text = new StringWriter();
        var out = new PrintWriter(text);
        assertEquals(0, new RunsCommand().run(List.of("show", run), new TextTerminal(out, out, mobula)));
        return text.toString();
    }
}
