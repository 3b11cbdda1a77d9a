package io.mobula.compatibility;

import static io.mobula.compatibility.EarlierShop.BINARY;
import static io.mobula.compatibility.EarlierShop.FIRST;
import static io.mobula.compatibility.EarlierShop.GO;
import static io.mobula.compatibility.EarlierShop.LARGE_BYTES;
import static io.mobula.compatibility.EarlierShop.NOTE;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Priority;
import io.mobula.compatibility.EarlierShop.Outputs;
import io.mobula.compatibility.EarlierShop.Parts;
import io.mobula.trigger.BackfillStatus;
import io.mobula.trigger.Backfills;
import io.mobula.trigger.Overlap;
import io.mobula.trigger.TriggerStatus;
import io.mobula.trigger.Triggers;
import io.mobula.workflow.ArtifactStatus;
import io.mobula.workflow.ArtifactStore;
import io.mobula.workflow.AssetCheck;
import io.mobula.workflow.AssetVersion;
import io.mobula.workflow.Assets;
import io.mobula.workflow.Command;
import io.mobula.workflow.FolderSnapshot;
import io.mobula.workflow.ModelVersion;
import io.mobula.workflow.Models;
import io.mobula.workflow.PoolStatus;
import io.mobula.workflow.RefreshStatus;
import io.mobula.workflow.Refreshes;
import io.mobula.workflow.Run;
import io.mobula.workflow.RunStatus;
import io.mobula.workflow.SecretUses;
import io.mobula.workflow.StepStatus;
import io.mobula.workflow.Trace;
import io.mobula.workflow.VersionedFolder;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens the folder that {@link EarlierShop} has left with release {@code f9ca2fbd}, and finishes its runs. */
class StoredShopTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir
    private Path folder;

    private Mobula mobula;
    private Workflows workflows;

    @BeforeEach
    void open() throws IOException {
        StoredData.unpack("f9ca2fbd-shop.zip", folder);
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("mobula")));
        workflows = Workflows.on(mobula);
    }

    @AfterEach
    void close() throws ReflectiveOperationException {
        mobula.close();
        SecretUses.forgetSecrets();
    }

    @Test
    void waitingRunsContinueWithTheOptionsOfTheirWorkflows() throws InterruptedException {
        assertShips("Ada", workflows.startOnce("accepted", EarlierShop.WITH_OPTIONS, "Ada"));
        assertFailsAndStopsWaiting(workflows.startOnce("cancelled", EarlierShop.WITH_OPTIONS, "Bob"));
        assertFailsAndStopsWaiting(workflows.startOnce("stopped", EarlierShop.STOPPING, "Cy"));
    }

    @Test
    void savedWorkflowsKeepTheirOptions() throws InterruptedException {
        Parts parts = storedParts();
        assertSameCode(EarlierShop.WITH_OPTIONS, parts.withOptions());
        assertSameCode(EarlierShop.STOPPING, parts.stopping());
        assertShips("Di", workflows.start(parts.withOptions(), "Di"));
        assertFailsAndStopsWaiting(workflows.start(parts.withOptions(), "Ed"));
        assertFailsAndStopsWaiting(workflows.start(parts.stopping(), "Flo"));
    }

    @Test
    void savedCommandsAndRequestsKeepTheirOptionsAndContents() throws Exception {
        Parts parts = storedParts();
        Command boxed = parts.boxed().output("report.txt", EarlierShop.STORE); // a store equals only itself
        assertEquals(EarlierShop.BOXED, boxed);
        assertNotEquals(EarlierShop.REPORT.keepAfterFailure(), boxed);
        assertNotEquals(EarlierShop.BOXED.image("localhost/shop:2"), boxed);
        assertEquals(EarlierShop.PARTS.upload(), parts.upload());

        ArtifactStore store = ArtifactStore.folder(folder.resolve("new store"));
        assertPacked(parts.packing().output("list.txt", store).call());

        Command failing = parts.reporting().output("report.txt", store).file("fail", "");
        Run<?> run =
                workflows.start(Workflow.durable("failing", Void.class, (w, _) -> w.task("report", failing)), null);
        assertThrows(RuntimeException.class, () -> run.result(LIMIT));
        ArtifactStatus kept = run.artifacts().getFirst();
        assertEquals("kept\n", Files.readString(Path.of(kept.location())));
    }

    @Test
    void aSavedAssetKeepsItsPartitionsAndACatalogItsEntries() {
        Parts parts = storedParts();
        Assets assets = Assets.on(mobula);
        assets.record(parts.regions(), "south", _ -> {});
        assertEquals(List.of("north MISSING", "south FRESH"), partitions("regions"));
        assertEquals(
                Optional.of(Duration.ofDays(40_000)),
                assets.find("regions").orElseThrow().maxAge());
        assertEquals(EarlierShop.CATALOG.find("orders"), parts.catalog().find("orders"));
        assertEquals(
                Optional.of(EarlierShop.STORE.toAddress()),
                parts.catalog().store().map(ArtifactStore::toAddress));
    }

    @Test
    void finishedCommandsAndRequestsKeepTheirBytesAndDoNotRunAgain() {
        Run<Outputs> run = workflows.find(EarlierShop.FETCH, "fetch-1").orElseThrow();
        List<StepStatus> finished = finishedSteps(run);
        assertEquals(
                List.of("inner/pack", "print", "reveal", "get", "measure"),
                finished.stream().map(StepStatus::path).toList());
        run.send(GO, true);
        Outputs outputs = run.result(LIMIT);
        assertTrue(run.steps().containsAll(finished), run.steps().toString());

        assertPacked(outputs.packed());
        assertEquals("text\n", outputs.printed().text());
        assertEquals("open sesame\n", outputs.secret().text());
        assertEquals(200, outputs.fetched().status());
        assertEquals(List.of("image/png"), outputs.fetched().headers().get("content-type"));
        assertArrayEquals(BINARY, outputs.fetched().body().bytes());
        assertThrows(IllegalStateException.class, outputs.fetched()::text);
        assertEquals(
                List.of("list.txt"),
                run.artifacts().stream().map(ArtifactStatus::name).toList());
    }

    @Test
    void registeringTheSameWorkflowsAddsNoVersion() {
        for (Workflow<?, ?> workflow : List.of(EarlierShop.CONTAINER, EarlierShop.SALES, EarlierShop.NIGHT)) {
            var stored = workflows.registered(workflow.name()).orElseThrow();
            assertEquals(List.of(), workflow.fingerprint().changesFrom(stored));
            assertEquals(stored.hash(), workflow.fingerprint().hash());
            workflows.register(workflow);
            assertEquals(Optional.of(1), workflows.versions(workflow.name()).current());
            assertEquals(workflow.graph(), workflows.versions(workflow.name()).graph(1));
        }
        assertFalse(workflows.find("night-1").orElseThrow().hasNewerCode());
        assertFalse(workflows.find("sales-1").orElseThrow().hasNewerCode());
        var version = workflows.versions("container").get(1);
        assertEquals(Optional.of("shop/container"), version.source());
        assertEquals(Optional.of("Reports in a container"), version.description());
        assertEquals(Map.of("team", "sales"), version.labels());
    }

    @Test
    void aRefreshMakesOnlyThePartitionsThatTheEarlierOneLeftOut() throws InterruptedException {
        RefreshStatus earlier = Refreshes.on(mobula).status("refresh-1");
        assertEquals(RefreshStatus.State.SUCCEEDED, earlier.state());
        assertEquals(2, earlier.jobs().made());
        Assets assets = Assets.on(mobula);
        AssetVersion first = assets.versions("daily", FIRST.toString()).getFirst();
        assertEquals(Map.of("rows", "12"), first.metadata());
        assertEquals(
                List.of("not empty"),
                first.checks().stream().map(AssetCheck::name).toList());

        workflows.register(EarlierShop.SALES);
        assertEquals(List.of("2025-03-03 FRESH", "2025-03-04 FRESH", "2025-03-05 MISSING"), partitions("daily"));
        assertEquals(2, assets.refresh("total").jobs().made());
        assertEquals(List.of(first), assets.versions("daily", FIRST.toString()));
    }

    @Test
    void triggersAndBackfillsKeepTheirSettingsAndTheirHistory() {
        Triggers triggers = Triggers.on(mobula);
        for (var trigger : EarlierShop.OTHER_TRIGGERS)
            assertEquals(trigger, triggers.status(trigger.name()).trigger());
        assertEquals(EarlierShop.FRESH, triggers.status("fresh").trigger());
        TriggerStatus nights = triggers.status("nights");
        assertTrue(nights.paused());
        assertEquals(EarlierShop.BERLIN, nights.trigger().zone());
        assertEquals(Overlap.SKIP, nights.trigger().overlap());
        assertEquals(Optional.of("\"north\""), nights.inputJson());
        assertEquals("night-1", nights.history().getFirst().run());

        BackfillStatus backfill = Backfills.on(mobula).status("backfill-1");
        assertEquals(BackfillStatus.State.SUCCEEDED, backfill.state());
        assertEquals(2, backfill.succeeded());
        assertEquals("north 2025-03-04T01:30:00Z", resultOf("night-2"));
        assertEquals("north 2025-03-03T01:30:00Z", resultOf("night-3"));

        triggers.set(EarlierShop.NIGHTS, EarlierShop.NIGHT, "north");
        assertTrue(resultOf(triggers.fire("nights").run()).startsWith("north "));
        assertEquals(2, triggers.status("nights").history().size());
    }

    @Test
    void foldersModelsAndSecretsKeepTheirContents() throws IOException {
        ArtifactStore moved = ArtifactStore.folder(folder.resolve("store"));
        VersionedFolder notes = Assets.on(mobula).folder("notes").orElseThrow();
        List<AssetVersion> commits = notes.history();
        assertEquals(
                List.of("Add b", "Add a"),
                commits.stream()
                        .map(commit -> commit.metadata().get(VersionedFolder.MESSAGE))
                        .toList());
        FolderSnapshot newest = FolderSnapshot.open(moved, commits.getFirst().version());
        assertArrayEquals(BINARY, newest.bytes("a.bin"));
        assertArrayEquals(new byte[] {7}, newest.bytes("more/b.bin"));
        String oldest = commits.getLast().version();
        assertEquals(oldest, notes.branch("trial").history().getFirst().version());

        Models models = Models.on(mobula);
        ModelVersion champion = models.get("delays@champion");
        assertEquals(Map.of("auc", 0.71), champion.metrics());
        assertEquals(oldest, champion.asset().version());
        assertEquals(
                List.of(1, 2),
                models.history("delays", "champion").stream()
                        .map(Models.AliasMove::number)
                        .toList());

        assertEquals("open sesame", mobula.secrets().read("shop-key").reveal());
    }

    /** Continues the run by its key, which compares the stored input with today's. */
    @Test
    void aRunIsFoundByItsKeyAndAnInputWithCommandsAndAssets() {
        assertEquals(
                "hold-1",
                workflows
                        .startOnce("parts", EarlierShop.HOLD, EarlierShop.PARTS)
                        .id());
    }

    /** Finishes the run whose result is its stored input. */
    private Parts storedParts() {
        Run<Parts> run = workflows.find(EarlierShop.HOLD, "hold-1").orElseThrow();
        run.send(GO, true);
        return run.result(LIMIT);
    }

    private void assertShips(String customer, Run<String> run) throws InterruptedException {
        Trace.until(() -> slotOf(run).isPresent());
        PoolStatus pool = workflows.pools().getFirst();
        PoolStatus.Use slot = slotOf(run).orElseThrow();
        assertEquals(
                List.of("orders", OptionalInt.of(5), "key of " + customer, Priority.HIGH),
                List.of(pool.name(), pool.slots(), slot.key(), slot.priority()));
        run.send(GO, true);
        run.send(NOTE, "tea");
        assertEquals("tea for " + customer + " with the catalog at " + EarlierShop.ROOT, run.result(LIMIT));
    }

    private Optional<PoolStatus.Use> slotOf(Run<?> run) {
        return workflows.pools().stream()
                .flatMap(pool -> pool.holding().stream())
                .filter(use -> use.run().equals(run.id()))
                .findFirst();
    }

    private static void assertFailsAndStopsWaiting(Run<String> run) throws InterruptedException {
        Trace.until(() -> stateOf(run, "note").equals(Optional.of(StepStatus.State.WAITING)));
        // A refusal would skip the step "accept". It fails if the approval has no answer to read.
        run.kill();
        assertThrows(RuntimeException.class, () -> run.result(LIMIT));
        run.markDone("go", "No answer");
        assertThrows(RuntimeException.class, () -> run.result(LIMIT));
        assertEquals(RunStatus.State.FAILED, run.status().state());
        assertEquals(Optional.of(StepStatus.State.FAILED), stateOf(run, "accept"));
        // The failure may come before the wait has begun again.
        assertEquals(StepStatus.State.CANCELLED, stateOf(run, "note").orElse(StepStatus.State.CANCELLED));
    }

    private static void assertSameCode(Workflow<?, ?> expected, Workflow<?, ?> stored) {
        assertEquals(expected.fingerprint().hash(), stored.fingerprint().hash());
    }

    private static void assertPacked(Command.Result result) {
        assertArrayEquals(BINARY, result.output().bytes());
        assertThrows(IllegalStateException.class, result::text);
        assertEquals(Set.of("copy", "twin"), result.fileNames());
        assertArrayEquals(BINARY, result.files().get("copy"));
        assertArrayEquals(new byte[LARGE_BYTES], result.file("twin").bytes());
        assertEquals("listed\n".length(), result.artifacts().get("list.txt").sizeBytes());
    }

    private static Optional<StepStatus.State> stateOf(Run<?> run, String path) {
        return run.steps().stream()
                .filter(step -> step.path().equals(path))
                .map(StepStatus::state)
                .findFirst();
    }

    private static List<StepStatus> finishedSteps(Run<?> run) {
        return run.steps().stream()
                .filter(step -> step.state() == StepStatus.State.SUCCEEDED)
                .toList();
    }

    private String resultOf(String run) {
        return workflows.find(EarlierShop.NIGHT, run).orElseThrow().result(LIMIT);
    }

    private List<String> partitions(String asset) {
        return Assets.on(mobula).partitions(asset).orElseThrow().partitions().stream()
                .map(partition -> partition.key() + " " + partition.state())
                .toList();
    }
}
