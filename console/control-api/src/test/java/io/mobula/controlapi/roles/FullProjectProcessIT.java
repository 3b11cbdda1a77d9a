package io.mobula.controlapi.roles;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs whose results exceed the share or the quota of storage. */
class FullProjectProcessIT {
    private static final int MIB = 1 << 20;
    private static final int CAPACITY_BYTES = 250 * MIB;

    private TwoTeams teams;
    private Mobula sales;
    private String viewer;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        teams = new TwoTeams(folder, "durable.capacity=" + CAPACITY_BYTES, "durable.min-free=0");
        sales = Mobula.connect(teams.as(teams.token("ci", "sales=runner")));
        viewer = teams.token("guest", "sales=viewer");
        assertEquals(1, Workflows.on(sales).start(TeamWork.ZEROS, 1).result().length); // stores the code
    }

    @AfterEach
    void stop() {
        sales.close();
        teams.close();
    }

    private long storedBytes() {
        RunStorage storage = RunStorage.of(sales);
        return storage.storedBytes(storage.project());
    }

    private void awaitShown(String run, String text) throws IOException, InterruptedException {
        String shown = "";
        for (int i = 0; i < 120 && !shown.contains(text); i++) {
            Thread.sleep(500);
            shown = teams.run(viewer, "runs show " + run).ok();
        }
        assertTrue(shown.contains(text), shown);
    }

    @Test
    void aResultBeyondTheShareTakesNoSpaceFromOthersAndItsRunCanBeKilled() throws Exception {
        teams.run(TwoTeams.TOKEN, "project set ads --weight 100").ok();
        var greedy = Workflows.on(sales).start(TeamWork.ZEROS, (int) (CAPACITY_BYTES - storedBytes() - 5 * MIB));
        awaitShown(greedy.id(), "its fair share");

        try (Mobula ads = Mobula.connect(teams.as(TwoTeams.TOKEN).withProject("ads"))) {
            assertEquals(
                    10 * MIB, Workflows.on(ads).start(TeamWork.ZEROS, 10 * MIB).result().length);
        }
        awaitShown(greedy.id(), "its fair share");

        teams.run(TwoTeams.TOKEN, "project set sales --storage 0").ok();
        greedy.kill();
        awaitShown(greedy.id(), "cancelled");
    }

    @Test
    void smallResultsWaitBeyondTheQuotaUntilItIsRaised() throws Exception {
        long before = storedBytes();
        teams.run(TwoTeams.TOKEN, "project set sales --storage " + (before + MIB))
                .ok();
        var run = Workflows.on(sales).start(TeamWork.MANY_ZEROS, List.copyOf(Collections.nCopies(2_000, 15_000)));
        awaitShown(run.id(), "mobula project set sales --storage");
        assertTrue(storedBytes() < before + 25 * MIB);

        teams.run(TwoTeams.TOKEN, "project set sales --storage none").ok();
        assertEquals(2_000, run.result().size());
    }
}
