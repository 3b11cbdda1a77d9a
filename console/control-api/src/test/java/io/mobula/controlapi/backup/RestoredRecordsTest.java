package io.mobula.controlapi.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.controlapi.access.Authenticator;
import io.mobula.controlapi.access.Caller;
import io.mobula.controlapi.access.TokenStore;
import io.mobula.credential.Grants;
import io.mobula.credential.Role;
import io.mobula.run.record.RecordJournal;
import io.mobula.trigger.Trigger;
import io.mobula.trigger.Triggers;
import io.mobula.workflow.ArtifactStore;
import io.mobula.workflow.Asset;
import io.mobula.workflow.Assets;
import io.mobula.workflow.Prune;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestoredRecordsTest {
    private static final Workflow<Void, Integer> DAILY = Workflow.durable("daily", Void.class, (_, _) -> 1);
    private static final Workflow<Void, Integer> UNUSED = Workflow.durable("unused", Void.class, (_, _) -> 1);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void runsGetNewIdsAndTriggersWaitUnlessTheyAreToResume(boolean pauses, @TempDir Path folder) {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder))) {
            Workflows workflows = Workflows.on(mobula);
            workflows.register(UNUSED);
            Triggers.on(mobula).set(Trigger.once("late", Instant.parse("2999-01-01T00:00:00Z")), DAILY);
            workflows.start(DAILY, null).result();

            var records = new RestoredRecords(pauses);
            amend(mobula, records);

            assertEquals("daily-1000002", workflows.start(DAILY, null).id());
            assertEquals("unused-1000001", workflows.start(UNUSED, null).id());
            assertEquals(pauses, Triggers.on(mobula).status("late").paused());
            assertEquals(pauses ? 1 : 0, records.pausedTriggers());
        }
    }

    @Test
    void namesTheTokensThatStayValid(@TempDir Path folder) throws Exception {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder))) {
            InstantSource clock = InstantSource.system();
            var tokens = new TokenStore(RunStorage.of(mobula)::wholeJournal, clock);
            List<String> values = List.of(
                    tokens.create("ci", Role.RUNNER, Caller.CLUSTER),
                    tokens.create("analyst", Grants.parse("sales=viewer"), Optional.empty(), Caller.CLUSTER));
            var records = new RestoredRecords(true);

            amend(mobula, records);

            var authenticator = new Authenticator(Authenticator.newToken(), tokens, clock);
            for (String value : values) assertTrue(authenticator.ofToken(value).isPresent());
            assertEquals(List.of("analyst", "ci"), records.validTokens());
        }
    }

    private static void amend(Mobula mobula, RestoredRecords records) {
        RecordJournal journal = RecordJournal.ofAllProjects(RunStorage.of(mobula));
        for (Journal.Stream stream : journal.listAll("")) {
            Transaction change = records.amend(stream);
            if (!change.parts().isEmpty()) journal.commit(change);
        }
    }

    @Test
    void aRestoredClusterDoesNotPruneTheStoreOfTheSavedOne(@TempDir Path folder, @TempDir Path data) throws Exception {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder))) {
            Assets assets = Assets.on(mobula);
            ArtifactStore store = ArtifactStore.folder(data);
            var _ = assets.folder(Asset.named("files"), store).commit("", change -> change.put("a", new byte[1]));

            amend(mobula, new RestoredRecords(true));

            String refusal = assertThrows(WorkflowException.class, () -> assets.prune(Prune.of(store)))
                    .getMessage();
            String saved = refusal.replaceFirst(".*--retire (\\w+).*", "$1");
            assertEquals(0, assets.prune(Prune.of(store).retire(saved)).snapshots());
            assertEquals(0, assets.prune(Prune.of(store)).snapshots());
        }
    }
}
