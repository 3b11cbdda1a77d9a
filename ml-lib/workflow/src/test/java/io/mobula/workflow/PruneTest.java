package io.mobula.workflow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Secret;
import io.mobula.api.spi.ProjectJournal;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.run.cache.SharedCache;
import io.mobula.run.log.StepCache;
import io.mobula.run.log.Value;
import io.mobula.run.record.RecordJournal;
import io.mobula.workflow.catalog.CacheFiles;
import io.mobula.workflow.folder.Blobs;
import io.mobula.workflow.folder.Pruner;
import io.mobula.workflow.folder.StoreKeys;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PruneTest {
    private Mobula mobula;
    private Assets assets;
    private Path folder;
    private ArtifactStore store;

    @BeforeAll
    void connect(@TempDir Path home) {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(home));
        assets = Assets.on(mobula);
    }

    @BeforeEach
    void newStore(@TempDir Path place) {
        folder = place;
        store = ArtifactStore.folder(place);
    }

    @AfterAll
    void close() {
        mobula.close();
    }

    private static FolderSnapshot save(ArtifactStore store, String text) throws IOException {
        return FolderSnapshot.empty(store).with(change -> change.put("file", text.getBytes(UTF_8)));
    }

    private static FolderSnapshot commit(VersionedFolder branch, String text) throws IOException {
        return branch.commit("", change -> change.put("file", text.getBytes(UTF_8)));
    }

    /** Lets the grace period of all files end. */
    private void age() throws IOException {
        age(2);
    }

    private void age(int days) throws IOException {
        try (var paths = Files.walk(folder)) {
            for (Path path : paths.toList())
                Files.setLastModifiedTime(path, FileTime.from(Instant.now().minus(Duration.ofDays(days))));
        }
    }

    private static boolean isStored(FolderSnapshot files) throws IOException {
        try {
            return files.index().isComplete();
        } catch (WorkflowException missing) {
            return false;
        }
    }

    @Test
    void deletesOnlyOldSnapshotsThatNothingNames() throws IOException {
        VersionedFolder main = assets.folder(Asset.named("kept"), store);
        FolderSnapshot older = commit(main, "older");
        FolderSnapshot newest = commit(main, "newest");
        FolderSnapshot pinned = commit(main.createBranch("trial"), "pinned");
        FolderSnapshot deleted = commit(main.createBranch("gone"), "deleted");
        main.deleteBranch("gone");
        Artifact<byte[]> plain = store.write("plain", out -> out.write(7));
        FolderFile loose = save(store, "loose").files().getFirst();
        age();
        FolderSnapshot young = FolderSnapshot.empty(store)
                .with(change -> change.add(new FolderFile("other", loose.sha256(), loose.sizeBytes())));

        Prune.Result planned = assets.prune(Prune.of(store).dryRun());
        assertEquals(List.of(2L, 3L, 4L), List.of(planned.snapshots(), planned.files(), planned.keptSnapshots()));
        assertTrue(isStored(deleted));
        assertEquals(planned, assets.prune(Prune.of(store)));
        assertFalse(isStored(deleted));
        for (FolderSnapshot kept : List.of(older, newest, pinned, young)) assertTrue(isStored(kept));
        assertEquals(7, plain.load()[0]);
    }

    @Test
    void keepsWhatARunOrACachedStepNames() throws IOException {
        Workflow<FolderSnapshot, FolderSnapshot> workflow = Workflow.define(
                "saving",
                FolderSnapshot.class,
                (w, input) -> w.task("save")
                        .cache(Cache.forTime(Duration.ofDays(7)))
                        .run(() -> save(input.get().store(), "result")));
        FolderSnapshot input = save(store, "input");
        Run<FolderSnapshot> run = Workflows.on(mobula).start(workflow, input);
        FolderSnapshot result = run.result();
        age();
        assertEquals(0, assets.prune(Prune.of(store)).files());
        assertTrue(isStored(input));
        run.delete();
        assets.prune(Prune.of(store));
        assertTrue(isStored(result));
    }

    /** Stores an entry that was made three days ago, and whose key names a snapshot. */
    private FolderSnapshot share(String text, Duration age) throws IOException {
        FolderSnapshot files = save(store, text);
        long madeMillis = Instant.now().minus(Duration.ofDays(3)).toEpochMilli();
        var result = new StepCache.Entry(Value.NOTHING, List.of());
        var entry = new SharedCache.Entry(files.id(), madeMillis, age.toMillis(), result, List.of());
        new CacheFiles(store.keys()).put(entry.key(), entry.toBytes());
        return files;
    }

    @Test
    void freesTheExpiredEntriesOfTheSharedCacheWithTheirSnapshots() throws IOException {
        commit(assets.folder(Asset.named("sharing"), store), "own");
        FolderSnapshot expired = share("expired", Duration.ofDays(1));
        FolderSnapshot withinGrace = share("within the grace period", Duration.ofHours(60));
        FolderSnapshot valid = share("valid", Duration.ofDays(7));
        age();

        Prune.Result planned = assets.prune(Prune.of(store).dryRun());
        assertEquals(planned, assets.prune(Prune.of(store)));
        var cache = new CacheFiles(store.keys());
        assertEquals(Optional.empty(), cache.get(expired.id()));
        assertFalse(isStored(expired));
        for (FolderSnapshot kept : List.of(withinGrace, valid))
            assertTrue(cache.get(kept.id()).isPresent() && isStored(kept));
    }

    @Test
    void stopsIfItCannotKnowWhatIsNeeded(@TempDir Path otherHome) throws IOException {
        FolderSnapshot unnamed = save(store, "unnamed");
        age();
        assertTrue(refusal().contains("has never recorded a folder"));

        FolderSnapshot own = commit(assets.folder(Asset.named("own"), store), "own");
        FolderSnapshot foreign;
        try (Mobula other = Mobula.connect(ConnectOptions.embedded().withDirectory(otherHome))) {
            foreign = commit(Assets.on(other).folder(Asset.named("foreign"), store), "foreign");
        }
        age();
        String id = refusal().replaceFirst(".*--retire (\\w+).*", "$1");
        assertTrue(isStored(foreign) && isStored(unnamed));
        assertEquals(2, assets.prune(Prune.of(store).retire(id).dryRun()).snapshots());
        assertTrue(refusal().contains(id), "a dry run retires no journal");
        assertEquals(2, assets.prune(Prune.of(store).retire(id)).snapshots());
        assertEquals(0, assets.prune(Prune.of(store)).snapshots(), "the journal stays retired");

        FolderSnapshot later = save(store, "later");
        age();
        Files.writeString(folder.resolve(Blobs.indexes(own.store().keys()).key(own.id())), "damaged");
        assertThrows(WorkflowException.class, () -> assets.prune(Prune.of(store)));
        assertTrue(isStored(later));
    }

    /** Prunes while another writer works: it acts just before the prune first calls this method of the store. */
    private Prune.Result pruneWhile(String method, Executable writer) throws IOException {
        var hasActed = new AtomicBoolean();
        var keys = (StoreKeys) Proxy.newProxyInstance(
                StoreKeys.class.getClassLoader(), new Class<?>[] {StoreKeys.class}, (_, called, arguments) -> {
                    if (called.getName().equals(method) && !hasActed.getAndSet(true)) writer.execute();
                    return called.invoke(store.keys(), arguments);
                });
        return new Pruner(keys, RunStorage.of(mobula), Instant.now().minus(Duration.ofDays(1)), false).run(Set.of());
    }

    @Test
    void keepsAnOldSnapshotThatARunGetsDuringThePrune() throws IOException {
        commit(assets.folder(Asset.named("named-meanwhile"), store), "own");
        FolderSnapshot input = save(store, "named meanwhile");
        age();
        Workflow<FolderSnapshot, Integer> workflow = Workflow.durable("late", FolderSnapshot.class, (_, _) -> 1);

        Prune.Result pruned = pruneWhile(
                "get",
                () -> assertEquals(
                        1, Workflows.on(mobula).start(workflow, input).result()));

        assertEquals(new Prune.Result(0, 0, 0, 2), pruned);
        assertTrue(isStored(input));
    }

    @Test
    void keepsAnOldFileThatANewSnapshotGetsDuringThePrune() throws IOException {
        commit(assets.folder(Asset.named("reused-meanwhile"), store), "own");
        FolderSnapshot unnamed = save(store, "reused meanwhile");
        FolderFile file = unnamed.files().getFirst();
        age();
        var young = new AtomicReference<FolderSnapshot>();

        pruneWhile(
                "deleteIfOlder",
                () -> young.set(FolderSnapshot.empty(store)
                        .with(change -> change.add(new FolderFile("other", file.sha256(), file.sizeBytes())))));

        assertFalse(isStored(unnamed));
        assertTrue(isStored(young.get()));
    }

    @Test
    void stopsIfAnotherJournalBeginsToUseTheStoreDuringThePrune(@TempDir Path otherHome) throws IOException {
        commit(assets.folder(Asset.named("joined-meanwhile"), store), "own");
        FolderSnapshot unnamed = save(store, "joined meanwhile");
        age();

        try (Mobula other = Mobula.connect(ConnectOptions.embedded().withDirectory(otherHome))) {
            VersionedFolder foreign = Assets.on(other).folder(Asset.named("foreign"), store);
            var refused =
                    assertThrows(WorkflowException.class, () -> pruneWhile("get", () -> commit(foreign, "foreign")));
            assertEquals(WorkflowException.Code.STORE_NOT_PRUNED, refused.code());
        }
        assertTrue(isStored(unnamed));
    }

    private String refusal() {
        var refused = assertThrows(WorkflowException.class, () -> assets.prune(Prune.of(store)));
        assertEquals(WorkflowException.Code.STORE_NOT_PRUNED, refused.code());
        return String.valueOf(refused.getMessage());
    }

    @Test
    void keepsASnapshotThatOnlyALargeOrSecretInputNames() throws IOException {
        commit(assets.folder(Asset.named("inputs"), store), "first");
        mobula.secrets().set("word", "open-sesame-123");
        String secret = mobula.submit(() -> Secret.read("word").reveal()).get();
        List<FolderSnapshot> named = List.of(save(store, "large"), save(store, "secret"), save(store, "as text"));
        FolderSnapshot loose = save(store, "loose");
        Workflow<List<Object>, Integer> count = Workflow.durable("count", (_, input) -> input.size());
        for (List<Object> input : List.of(
                List.<Object>of("x".repeat(20_000), named.get(0)),
                List.<Object>of(secret, named.get(1)),
                List.<Object>of("x".repeat(20_000), named.get(2).id())))
            assertEquals(2, Workflows.on(mobula).start(count, input).result());
        age();
        assertEquals(1, assets.prune(Prune.of(store)).snapshots());
        assertFalse(isStored(loose));
        for (FolderSnapshot kept : named) assertTrue(isStored(kept));
    }

    @Test
    void withBackupsASnapshotStaysFor30DaysAfterItHasLostItsName() throws IOException {
        VersionedFolder main = assets.folder(Asset.named("backed-up"), store);
        commit(main, "first");
        FolderSnapshot first = commit(main.createBranch("a"), "a");
        FolderSnapshot second = commit(main.createBranch("b"), "b");
        RecordJournal journal = RecordJournal.ofAllProjects(RunStorage.of(mobula));
        journal.commit(new Transaction().setHeader(ProjectJournal.LAST_BACKUP, "{}".getBytes(UTF_8)));
        try {
            main.deleteBranch("a");
            age(40);
            assertEquals(0, assets.prune(Prune.of(store)).snapshots());
            age(29);
            assertEquals(0, assets.prune(Prune.of(store)).snapshots());
            assertTrue(isStored(first));
            main.deleteBranch("b");
            age(31);
            assertEquals(1, assets.prune(Prune.of(store)).snapshots());
            assertEquals(List.of(false, true), List.of(isStored(first), isStored(second)));
            assertEquals(1, assets.prune(Prune.of(store).retire("backups")).snapshots());
        } finally {
            journal.commit(new Transaction().delete(ProjectJournal.LAST_BACKUP));
        }
    }

    @Test
    void aCacheHitRenewsTheAgeOfItsArtifact() throws IOException {
        ArtifactStore target = store;
        Workflow<Void, Artifact<byte[]>> make = Workflow.define(
                "make",
                (w, _) -> w.task("save")
                        .cache(Cache.forTime(Duration.ofDays(1)))
                        .run(() -> target.write(
                                "time",
                                out -> out.write(
                                        Long.toString(System.nanoTime()).getBytes(UTF_8)))));
        Artifact<byte[]> made = Workflows.on(mobula).start(make, null).result();
        age();
        assertEquals(
                made.sha256(), Workflows.on(mobula).start(make, null).result().sha256());
        Instant written = Files.getLastModifiedTime(Path.of(made.location())).toInstant();
        assertTrue(written.isAfter(Instant.now().minus(Duration.ofDays(1))), written.toString());
    }

    @Test
    void stopsOnceACopyOfItsJournalHasWritten(@TempDir Path homes) throws IOException {
        Path first = homes.resolve("first");
        Path second = homes.resolve("second");
        commitIn(first, "common");
        try (var paths = Files.walk(first)) {
            for (Path path : paths.toList()) Files.copy(path, second.resolve(first.relativize(path)));
        }
        age();
        FolderSnapshot ofCopy = commitIn(second, "of the copy");
        age();

        try (Mobula original = Mobula.connect(ConnectOptions.embedded().withDirectory(first))) {
            Assets own = Assets.on(original);
            String refusal = assertThrows(WorkflowException.class, () -> own.prune(Prune.of(store)))
                    .getMessage();
            assertTrue(refusal.contains("a copy of this one") && isStored(ofCopy), refusal);
            String copy = refusal.replaceFirst(".*--retire (\\w+).*", "$1");
            assertEquals(1, own.prune(Prune.of(store).retire(copy)).snapshots());
            assertEquals(0, own.prune(Prune.of(store)).snapshots());
        }
    }

    private FolderSnapshot commitIn(Path home, String text) throws IOException {
        try (Mobula other = Mobula.connect(ConnectOptions.embedded().withDirectory(home))) {
            return commit(Assets.on(other).folder(Asset.named("copied"), store), text);
        }
    }
}
