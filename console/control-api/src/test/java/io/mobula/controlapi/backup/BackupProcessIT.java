package io.mobula.controlapi.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.Transaction;
import io.mobula.attach.client.ListingClient;
import io.mobula.backup.BackupArchive;
import io.mobula.backup.LiveBackup;
import io.mobula.call.Access;
import io.mobula.call.Address;
import io.mobula.call.Token;
import io.mobula.config.ConfigSources;
import io.mobula.config.MobulaConfig;
import io.mobula.controlapi.backup.BackupRecords.Plan;
import io.mobula.controlapi.backup.BackupRecords.Schedule;
import io.mobula.core.directory.ActorRecord;
import io.mobula.files.Disk;
import io.mobula.files.Location;
import io.mobula.journal.KeptFiles;
import io.mobula.node.NodeDaemon;
import io.mobula.run.log.Counter;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import io.mobula.runstorage.ClusterRunStorage;
import io.mobula.system.CommandFailed;
import io.mobula.trigger.files.SeaweedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups of one node in this JVM. */
class BackupProcessIT {
    private static final String TOKEN = "0123456789abcdef".repeat(4);

    /** So late that the node's own server finds nothing due. */
    private static final Instant LATER = Instant.parse("2200-01-01T00:00:00Z");

    @TempDir
    static Path folder;

    private static NodeDaemon node;
    private static Mobula mobula;

    @BeforeAll
    static void start() throws IOException {
        Files.writeString(folder.resolve("token"), TOKEN);
        node = NodeDaemon.startWithoutExecutors(
                MobulaConfig.load(ConfigSources.none().withFile(settings("saved", UUID.randomUUID()))));
        mobula = Mobula.connect(ConnectOptions.to(node.address()).withToken(TOKEN));
    }

    @AfterAll
    static void stop() {
        mobula.close();
        node.close();
    }

    private static Path settings(String name, UUID cluster) throws IOException {
        return Files.writeString(folder.resolve(name + ".conf"), """
                mobula {
                  cluster { id = "%s", token-file = token }
                  node { name = %s, data-dir = %2$s, host = "127.0.0.1", unix-socket = off }
                  store.memory = 64 MiB, api.port = off
                }
                """.formatted(cluster, name));
    }

    private static LocationArgument at(Path path) {
        return new LocationArgument(path.toString(), Optional.empty(), Optional.empty());
    }

    private static BackupWriter.Written backUp(Path target, LiveBackup.IfLost ifLost) throws IOException {
        return new BackupWriter(mobula, at(target).openFolder()).write(BackupName.Kind.MANUAL, ifLost);
    }

    private static void schedule(Path target) {
        BackupRecords.of(mobula)
                .set(new Schedule(
                        new Plan(at(target).folder(), "default", "@daily", ZoneOffset.UTC, 2),
                        LATER,
                        Optional.empty()));
    }

    private static void tick(int minutes) {
        new ScheduledBackups(_ -> mobula, InstantSource.fixed(LATER.plus(Duration.ofMinutes(minutes)))).makeIfDue();
    }

    @Test
    void aNodeOfAnotherNameGetsStreamsValuesAndSecretsButNoSchedule(@TempDir Path target) throws IOException {
        RunStorage storage = RunStorage.of(mobula);
        SavedValue value = storage.save("x".repeat(100_000), "a text");
        long version = RecordJournal.of(storage)
                .write(new Transaction().keep("test/kept", value.files()))
                .join()
                .orElseThrow();
        mobula.secrets().set("key", "manta rays");
        RecordJournal.of(storage).update(Streams.NUMBER.of("daily"), Counter.class, _ -> Optional.of(new Counter(37)));
        schedule(target);
        var _ = backUp(target, LiveBackup.IfLost.FAIL);

        Path settings = settings("restored", UUID.randomUUID());
        try (BackupArchive archive = at(target).openArchive()) {
            assertTrue(
                    archive.manifest().isOfToken(TOKEN) && !archive.manifest().isOfToken("other"));
            RestoreTarget sameId =
                    RestoreTarget.ofNode(settings("same", archive.manifest().cluster()));
            assertTrue(assertThrows(IOException.class, () -> sameId.restore(archive, new RestoredRecords(true)))
                    .toString()
                    .contains("new id"));
            RestoreTarget.ofNode(settings).restore(archive, new RestoredRecords(true));
            assertTrue(assertThrows(
                            IOException.class,
                            () -> RestoreTarget.ofNode(settings).restore(archive, new RestoredRecords(true)))
                    .toString()
                    .contains("exists already"));
        }
        for (int starts = 0; starts < 2; starts++)
            try (var restored = NodeDaemon.startWithoutExecutors(
                            MobulaConfig.load(ConfigSources.none().withFile(settings)));
                    Mobula session =
                            Mobula.connect(ConnectOptions.to(restored.address()).withToken(TOKEN))) {
                RunStorage again = RunStorage.of(session);
                assertTrue(again.hasEnded(storage.process()));
                version = again.journal()
                        .write(new Transaction().expect("test/kept", version).append("test/kept", new byte[1]))
                        .join()
                        .orElseThrow();
                assertEquals("x".repeat(100_000), again.load(value, getClass().getClassLoader()));
                assertEquals(
                        1_000_037,
                        Counter.last(RecordJournal.of(again).header(Streams.NUMBER.of("daily"), Counter.class)));
                assertEquals("manta rays", session.secrets().read("key").reveal());
                assertEquals(Optional.empty(), BackupRecords.of(session).schedule());
            }
    }

    @Test
    void aBackupInS3IsListedReadAndDeleted(@TempDir Path data) throws Exception {
        Optional<Path> program = SeaweedServer.program();
        assumeTrue(program.isPresent(), "This test needs SeaweedFS: put weed on the PATH, or set -Dtests.weed=FILE");
        SeaweedServer server = SeaweedServer.start(program.get(), data);
        var place = new LocationArgument(
                "s3://backups/of the night", Optional.of(server.endpoint().toString()), Optional.empty());
        try {
            Backups store = place.folder()
                    .open(name ->
                            name.equals(LocationArgument.KEY) ? SeaweedServer.SECRET_KEY : SeaweedServer.ACCESS_KEY);
            awaitWritable(store);
            String name = new BackupWriter(mobula, store)
                    .write(BackupName.Kind.MANUAL, LiveBackup.IfLost.FAIL)
                    .name()
                    .file();
            assertEquals(Set.of(name), store.sizes().keySet());
            try (BackupArchive archive = store.open(name)) {
                assertTrue(archive.manifest().isOfToken(TOKEN));
            }
            store.delete(name);
            assertEquals(Set.of(), store.sizes().keySet());
        } finally {
            server.stop();
        }
    }

    /** The first write that the server accepts also creates the bucket. */
    private static void awaitWritable(Backups store) throws IOException, InterruptedException {
        for (long endNanos = System.nanoTime() + Duration.ofMinutes(1).toNanos(); ; Thread.sleep(200)) {
            try {
                store.write("ready", out -> out.write(1));
                return;
            } catch (IOException starting) {
                if (System.nanoTime() > endNanos) throw starting;
            }
        }
    }

    /** A class of its own, because the node loads the class of each lambda. */
    private static final class Kept {
        static void start(Mobula session) {
            var actor = session.actor().name("kept").detached().maxRestarts(5).start(() -> new AtomicInteger(7));
            var _ = actor.call(AtomicInteger::get).get();
        }
    }

    @Test
    void aDetachedActorGetsItsCodeFromTheValuesOfItsOwnNode(@TempDir Path target) throws IOException {
        try (var saved = NodeDaemon.startWithoutExecutors(
                        MobulaConfig.load(ConfigSources.none().withFile(settings("before", UUID.randomUUID()))));
                Mobula session =
                        Mobula.connect(ConnectOptions.to(saved.address()).withToken(TOKEN))) {
            Kept.start(session);
            var _ = new BackupWriter(session, at(target).openFolder())
                    .write(BackupName.Kind.MANUAL, LiveBackup.IfLost.FAIL);
        }
        Path settings = settings("after", UUID.randomUUID());
        try (BackupArchive archive = at(target).openArchive()) {
            RestoreTarget.ofNode(settings).restore(archive, new RestoredRecords(true));
        }
        try (var restored = NodeDaemon.startWithoutExecutors(
                MobulaConfig.load(ConfigSources.none().withFile(settings)))) {
            // A program would bring the same code, so the actor must have started before one connects.
            while (true) {
                var actor = ListingClient.list(
                                Address.parse(restored.address()), Access.of(Token.of(TOKEN)), Duration.ofMinutes(1))
                        .actors()
                        .getFirst();
                assertFalse(actor.isDead(), actor::toString);
                if (actor.state() instanceof ActorRecord.Alive) return;
                LockSupport.parkNanos(50_000_000);
            }
        }
    }

    @Test
    void aCutBackupIsRefusedAndNoChangedByteGivesOtherContents(@TempDir Path target) throws IOException {
        Path file = target.resolve(backUp(target, LiveBackup.IfLost.FAIL).name().file());
        byte[] whole = Files.readAllBytes(file);
        int refused = 0;
        try (BackupArchive original = at(file).openArchive()) {
            Path bad = target.resolve("bad.zip");
            for (int i = 0; i <= 200; i++) {
                int position = (int) ((whole.length - 1L) * i / 200);
                Files.write(bad, Arrays.copyOf(whole, position));
                assertThrows(CommandFailed.class, () -> at(bad).openArchive());
                byte[] changed = whole.clone();
                changed[position] ^= 0x10;
                try (BackupArchive archive = at(Files.write(bad, changed)).openArchive()) {
                    assertEquals(original.manifest(), archive.manifest()); // the byte was unused, such as a file's date
                } catch (CommandFailed damaged) {
                    refused++;
                }
            }
        }
        assertTrue(refused > 100, refused + " were refused");
    }

    @Test
    void aLostValueFailsTheBackupUnlessItIsGivenUp(@TempDir Path target) throws IOException {
        RecordJournal journal = RecordJournal.of(RunStorage.of(mobula));
        journal.write(new Transaction().keep("test/lost", List.of(new SavedValue.File("ab".repeat(32), 5))))
                .join();
        try {
            var last = BackupRecords.of(mobula).last();
            assertTrue(assertThrows(IOException.class, () -> backUp(target, LiveBackup.IfLost.FAIL))
                    .toString()
                    .contains("--without-lost-values"));
            assertEquals(List.of(), Disk.STRICT.list(Location.of(target)));
            assertEquals(1, backUp(target, LiveBackup.IfLost.LEAVE_OUT).lostValues());
            assertEquals(last, BackupRecords.of(mobula).last());
        } finally {
            journal.write(new Transaction().delete("test/lost")).join();
        }
    }

    @Test
    void nodesMayDeleteNoValueDuringABackup() throws IOException {
        var journal = ((ClusterRunStorage) RunStorage.of(mobula)).services().journal();
        KeptFiles kept = journal.keptFiles(Duration.ofMinutes(1));
        Set<String> unused = Set.of("cd".repeat(32));
        try (var _ = new LiveBackup(mobula)) {
            assertEquals(Optional.empty(), kept.concerning("saved", unused));
        }
        assertTrue(kept.concerning("saved", unused).isPresent());
    }

    @Test
    void theScheduleRetriesAFailureAndDeletesOnlyItsOwnOldBackups(@TempDir Path parent) throws IOException {
        Path target = Files.createFile(parent.resolve("backups"));
        schedule(target);
        tick(0);
        Files.delete(target);
        tick(9);
        assertEquals(Optional.of(true), BackupRecords.of(mobula).isFailing());

        String manual = backUp(target, LiveBackup.IfLost.FAIL).name().file();
        String foreign = BackupName.of(Instant.EPOCH, new UUID(0, 0), BackupName.Kind.SCHEDULED)
                .file();
        Files.createFile(target.resolve(foreign));
        var made = new ArrayList<String>();
        for (int minutes : List.of(10, 11, 24 * 60, 5 * 24 * 60)) {
            tick(minutes);
            made.add(at(target).openFolder().sizes().lastKey());
        }
        assertEquals(made.get(0), made.get(1));
        assertEquals(
                Set.of(foreign, manual, made.get(2), made.get(3)),
                Set.of(Objects.requireNonNull(target.toFile().list())));
        assertEquals(Optional.of(false), BackupRecords.of(mobula).isFailing());
    }
}
