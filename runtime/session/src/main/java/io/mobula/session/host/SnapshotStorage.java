package io.mobula.session.host;

import io.mobula.api.error.ObjectLostException;
import io.mobula.api.spi.SavedValue;
import io.mobula.code.Blob;
import io.mobula.core.directory.ActorSpec;
import io.mobula.core.directory.Directory;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.directory.SavedSnapshot;
import io.mobula.core.message.DurableValue;
import io.mobula.core.message.Opaque;
import io.mobula.durable.DurableValues;
import io.mobula.durable.PatientValues;
import io.mobula.session.JobRuntime;
import io.mobula.session.error.ActorNames;
import io.mobula.system.LazyLogger;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Saves and loads the snapshots of one life of an actor. A small snapshot goes into the control log. A large one becomes a durable value, which the log names (SNAP-8).
 *
 * <p>Thread safety: any thread.
 */
final class SnapshotStorage {
    private static final Logger LOG = LazyLogger.of(SnapshotStorage.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private static final int LOAD_ATTEMPTS_PER_WARNING = 60;

    private final ActorSpec actor;
    private final int epoch;
    private final JobRuntime runtime;

    SnapshotStorage(ActorSpec actor, int epoch, JobRuntime runtime) {
        this.actor = actor;
        this.epoch = epoch;
        this.runtime = runtime;
    }

    /**
     * Never blocks. The answer is {@code Refused} if there is no room for the snapshot.
     *
     * @param snapshot must differ from every other snapshot, because its file may be deleted as soon as it is replaced
     */
    CompletableFuture<DirectoryReply> save(long number, Opaque snapshot, List<DurableValue> mapFiles) {
        if (snapshot.bytes().length <= Directory.MAX_INLINE_SNAPSHOT_BYTES
                || runtime.payloads().durableValues().isEmpty())
            return log(number, new SavedSnapshot.Inline(snapshot).with(mapFiles));
        var reply = new CompletableFuture<DirectoryReply>();
        runtime.process().runner().start(_ -> saveLarge(number, snapshot, mapFiles, reply));
        return reply;
    }

    private CompletableFuture<DirectoryReply> log(long number, SavedSnapshot snapshot) {
        return runtime.process()
                .directory()
                .askForLong(new DirectoryRequest.SaveSnapshot(actor.id(), epoch, number, snapshot));
    }

    private void saveLarge(
            long number, Opaque snapshot, List<DurableValue> mapFiles, CompletableFuture<DirectoryReply> reply) {
        try {
            runtime.runStorage(runtime.project())
                    .checkRoomForActor(List.of(new SavedValue.File("", snapshot.bytes().length)));
            DurableValue file =
                    new PatientValues(values()).save(new Blob.InSegment(MemorySegment.ofArray(snapshot.bytes())));
            var _ = log(number, new SavedSnapshot.InFile(file).with(mapFiles)).thenAccept(answer -> {
                reply.complete(answer);
                runtime.process().runner().start(_ -> values().unclaim(file));
            });
        } catch (RuntimeException failure) {
            reply.complete(new DirectoryReply.Refused(String.valueOf(failure.getMessage())));
        }
    }

    /** Blocks while no node with a copy of the snapshot is there. A failure would end the actor, and delete its state for good. */
    Opaque load(SavedSnapshot snapshot) throws InterruptedException {
        return switch (snapshot) {
            case SavedSnapshot.Inline(Opaque bytes) -> bytes;
            case SavedSnapshot.InFile(DurableValue file) ->
                new Opaque(whenThere(() -> values().load(file)).toArray(ValueLayout.JAVA_BYTE));
            case SavedSnapshot.WithMaps with -> load(with.state());
        };
    }

    /** Repeats a read of durable values until their nodes are there. */
    <T> T whenThere(Supplier<T> read) throws InterruptedException {
        for (int attempt = 0; ; attempt++) {
            try {
                return read.get();
            } catch (ObjectLostException absent) {
                if (attempt % LOAD_ATTEMPTS_PER_WARNING == 0)
                    LOG.warn("{} waits for its saved state. {}", ActorNames.full(actor), absent.getMessage());
                Thread.sleep(PAUSE);
            }
        }
    }

    private DurableValues values() {
        return runtime.payloads().durableValues().orElseThrow();
    }
}
