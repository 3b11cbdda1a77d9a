package io.mobula.session.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorAction;
import io.mobula.api.ActorsByKey;
import io.mobula.api.ConnectOptions;
import io.mobula.api.KeyHandle;
import io.mobula.api.Mobula;
import io.mobula.api.Restorable;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.CodeHash;
import io.mobula.api.spi.KeyAdmin;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.ShardRequest;
import io.mobula.core.keys.Levels;
import io.mobula.entries.Changes;
import io.mobula.entries.EntryLog;
import io.mobula.entries.EntryStore;
import io.mobula.entries.proto.OutboxCallProto;
import io.mobula.session.MobulaSession;
import io.mobula.session.state.StateStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sends that release bab90e384 has stored or received. It does not know which calls are saved sends. */
@Timeout(120)
class EarlierSendsTest {
    private static final GroupName SUMS = new GroupName(KeyAdmin.Name.DEFAULT_NAMESPACE, "sums");

    static final class Sum implements Restorable<Integer> {
        private int value;

        void add(int number) {
            value += number;
        }

        @Override
        public Integer snapshot() {
            return value;
        }

        @Override
        public void restore(Integer saved) {
            value = saved;
        }
    }

    @TempDir
    private Path folder;

    private Mobula program() {
        return Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
    }

    private static ActorsByKey<Sum> define(Mobula mobula) {
        return mobula.byKey(Sum.class, SUMS.name()).define(_ -> new Sum());
    }

    /** Throws between its two additions, until {@link #fix}. */
    private ActorAction<Sum> adding(int first, int second) {
        String fixed = folder.resolve("fixed").toString();
        return sum -> {
            sum.add(first);
            if (!Files.exists(Path.of(fixed))) throw new IOException("a bug");
            sum.add(second);
        };
    }

    private void fix() throws IOException {
        Files.createFile(folder.resolve("fixed"));
    }

    private static void awaitFailedSends(Mobula mobula, int count) throws InterruptedException {
        var name = new KeyAdmin.Name(SUMS.namespace(), SUMS.name());
        while (KeyAdmin.of(mobula).activity(name, Optional.of("payer")).totals().failedWork() != count)
            Thread.sleep(20);
    }

    private static StoredShard shardOfPayer(Mobula mobula) {
        var storage = (StateStorage) RunStorage.of(mobula);
        Definition definition = Definition.find(storage.journal(), SUMS).orElseThrow();
        return new StoredShard(storage, definition, GroupName.shardOf("payer", definition.shards()));
    }

    private static OutboxCallProto firstCall(StoredShard shard) {
        return OutboxCall.parse(shard.read().get(KeyEntries.openCall(1))).fields();
    }

    private static void write(StoredShard shard, Changes changes) {
        var log = new EntryLog(
                shard.storage().journal(),
                SUMS.entriesStream(shard.index()),
                shard.definition().isInForce(),
                shard.storage().files());
        try (EntryStore _ = log.store()) {
            log.apply(changes);
            assertTrue(log.beginCommit().getAsBoolean());
        }
    }

    @Test
    void anEntryWithoutTheNewFieldsGetsThemAndIsRepeated() throws Exception {
        ActorAction<Sum> action = adding(1, 10);
        try (Mobula mobula = program()) {
            ActorsByKey<Sum> sums = define(mobula);
            sums.of("payer").run(_ -> sums.of("payee").send(action)).get();
            awaitFailedSends(mobula, 1);
        }
        try (Mobula mobula = program()) {
            OutboxCallProto saved = firstCall(shardOfPayer(mobula));
            assertEquals(UUID.fromString(saved.getId()).toString(), saved.getId());
            assertEquals(CodeHash.ofOwnCode(Body.of(action)), saved.getLambdaHash());
            var earlier = new OutboxCall(saved.toBuilder()
                    .clearSavedSend()
                    .clearInstructionsHash()
                    .clearLambdaClass()
                    .clearClassFileSha256()
                    .clearValuesSha256()
                    .build());
            assertFalse(earlier.upgraded(new ShardRequest.Delete("payee")).isSavedSend());
            Changes changes = OutboxEntries.replace(1, earlier);
            changes.remove(KeyEntries.failure(saved.getId()));
            changes.put(
                    KeyEntries.failure("ended"),
                    Failures.ofSend(7, saved).setId("ended").build().toByteArray());
            write(shardOfPayer(mobula), changes);

            KeyHandle<Sum> payee = define(mobula).of("payee");
            awaitFailedSends(mobula, 1);
            assertEquals(saved, firstCall(shardOfPayer(mobula)));
            assertNull(shardOfPayer(mobula).read().get(KeyEntries.failure("ended")));
            fix();
            awaitFailedSends(mobula, 0);
            assertEquals(11, payee.call(Sum::snapshot).get());
        }
    }

    @Test
    void aSendThatHasThrownWithoutItsMarkIsUndoneAndRunsAgain() throws IOException {
        try (Mobula mobula = program()) {
            KeyHandle<Sum> payee = define(mobula).of("payee");
            var send = new ShardRequest.Call("payee", adding(1, 10));
            assertThrows(MobulaException.class, () -> ask(mobula, new ShardRequest.Once("a", Levels.TASK, send)));

            fix();
            for (int repeat = 0; repeat < 2; repeat++)
                ask(mobula, new ShardRequest.Once("a", Levels.TASK, send, true, Optional.empty()));
            assertEquals(11, payee.call(Sum::snapshot).get());
        }
    }

    private static void ask(Mobula mobula, ShardRequest.Once request) {
        var session = (MobulaSession) mobula;
        var _ = Questions.send(session, KeyClient.of(session, SUMS).route(request.key()), request.level(), request)
                .get();
    }
}
