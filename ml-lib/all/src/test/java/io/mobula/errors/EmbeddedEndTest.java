package io.mobula.errors;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.RunStorage;
import io.mobula.serve.Serve;
import io.mobula.trigger.Trigger;
import io.mobula.trigger.Triggers;
import io.mobula.workflow.Run;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EmbeddedEndTest {
    private static final Workflow<Void, Integer> NIGHTLY =
            Workflow.<Void, Integer>durable("nightly", Void.class, (w, _) -> w.task("one", () -> 1));

    private static final Workflow<Void, Integer> WAITING =
            Workflow.<Void, Integer>durable("waiting", Void.class, (w, _) -> {
                w.sleep("long", Duration.ofDays(1));
                return 1;
            });

    @TempDir
    private Path folder;

    record Text(String text) {}

    static final class Echo {
        Text say(Text in) {
            return in;
        }
    }

    @Test
    void anEmbeddedProgramNamesWhatWouldHaveOutlivedItOnACluster() {
        try (var logged = new LoggedMessages()) {
            try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
                    Serve serve = Serve.on(mobula).http(0)) {
                serve.deployment("echo", Echo.class)
                        .post("/echo", Text.class, Echo::say)
                        .deploy(Echo::new);
                serve.keep();
                Triggers triggers = Triggers.on(mobula);
                triggers.set(Trigger.cron("leap-days", "0 0 29 2 *", ZoneOffset.UTC), NIGHTLY);
                triggers.set(Trigger.cron("removed", "0 1 29 2 *", ZoneOffset.UTC), NIGHTLY);
                triggers.remove("removed");
                var _ = mobula.actor().name("counter").detached().start(AtomicInteger::new);
                Run<Integer> run = Workflows.on(mobula).start(WAITING, null);
                while (run.steps().isEmpty())
                    RunStorage.of(mobula)
                            .journal()
                            .changed("events/" + run.id(), Journal.ABSENT)
                            .join();
            }
            assertEquals(
                    List.of("This program is embedded, so this work stops with it. Detached actors: counter."
                            + " Kept deployments: echo. Runs, until Workflows.startOnce or find continues them: waiting-1."
                            + " Triggers, until the program's next start: leap-days."
                            + " To keep it going, set MOBULA_ADDRESS to a cluster"),
                    logged.containing("is embedded"));
        }
    }

    @Test
    void workThatHasEndedGetsNoWarning() {
        try (var logged = new LoggedMessages()) {
            try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
                    Serve serve = Serve.on(mobula).keep()) {
                serve.deployment("echo", Echo.class).deploy(Echo::new);
                serve.remove("echo");
                serve.deployment("other", Echo.class).deploy(Echo::new);
                try (Serve second = Serve.on(mobula).keep()) {
                    second.remove("other");
                }
                mobula.actor()
                        .name("stopped")
                        .detached()
                        .start(AtomicInteger::new)
                        .stop()
                        .get();
                mobula.actor()
                        .name("killed")
                        .detached()
                        .start(AtomicInteger::new)
                        .kill();
                var _ = mobula.actor().name("own").start(AtomicInteger::new);
                assertEquals(1, Workflows.on(mobula).start(NIGHTLY, null).result());
            }
            assertEquals(List.of(), logged.containing("is embedded"));
        }
    }
}
