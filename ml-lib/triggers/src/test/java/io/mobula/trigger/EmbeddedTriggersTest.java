package io.mobula.trigger;

import static io.mobula.trigger.TriggerRig.WAITS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.workflow.RunStatus;
import java.nio.file.Path;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests triggers in an embedded program. */
class EmbeddedTriggersTest extends TriggersContract {
    @TempDir
    private Path folder;

    @Override
    Mobula connect() {
        return Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
    }

    @Override
    void disconnect() {
        mobula.close();
    }

    @Test
    void theNextProgramContinuesTheRunsAndTheQueueOfATrigger() {
        Trigger yearly = Trigger.cron("t", "@yearly", ZoneOffset.UTC);
        Triggers.on(mobula).set(yearly, WAITS);
        Triggers.on(mobula).fire("t");
        assertEquals(Firing.Outcome.QUEUED, Triggers.on(mobula).fire("t").outcome());
        disconnect();
        open();
        assertContains("has ended", Triggers.on(mobula).status("t").problem());
        Triggers.on(mobula).set(yearly, WAITS);
        awaitRun("waits-1").send(TriggerRig.GO, true);
        assertEquals(true, awaitRun("waits-1").result());
        assertEquals(RunStatus.State.RUNNING, awaitRun("waits-2").status().state());
    }
}
