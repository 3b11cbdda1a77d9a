package io.mobula.session.stored;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import io.mobula.api.error.ObjectLostException;
import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.api.spi.SharedMemory;
import io.mobula.code.Blob;
import io.mobula.core.host.HostEvent;
import io.mobula.core.host.HostedTask;
import io.mobula.core.id.CopyKey;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Dependency;
import io.mobula.core.message.DurableValue;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Outcome;
import io.mobula.core.process.Port;
import io.mobula.durable.DurableValues;
import io.mobula.durable.ProcessValues;
import io.mobula.process.Arguments;
import io.mobula.session.error.InterruptedWaits;
import io.mobula.store.BulkPeer;
import io.mobula.store.CopyKind;
import io.mobula.store.NewObject;
import io.mobula.store.ObjectStore;
import io.mobula.store.Pin;
import io.mobula.store.Reservation;
import io.mobula.store.TransferException;
import io.mobula.store.TransferLimits;
import io.mobula.store.Transfers;
import io.mobula.wire.value.Layout;
import io.mobula.wire.value.ValueMemory;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Values that are too large for messages: keeps them in this process's store and fetches them from others. A task's
 * stored arguments stay pinned from before its start until its record is removed.
 */
public final class StoredValues implements Arguments {
    private final ObjectStore store;
    private final Supplier<ProcessId> self;
    private final Transfers transfers;
    private volatile StoreWatch watch = StoreWatch.NONE;
    private volatile @Nullable DurableStorage durableStorage;
    private final ConcurrentHashMap<HostedTask, List<Pin>> pinned = new ConcurrentHashMap<>();

    /** @param self the process's id, which may become known only later */
    public StoredValues(ObjectStore store, Supplier<ProcessId> self, Transfers transfers) {
        this.store = store;
        this.self = self;
        this.transfers = transfers;
    }

    /** The values of a process that fetches none from others. */
    public static StoredValues withoutPeers(ObjectStore store, ProcessId self) {
        var transfers = new Transfers(
                store,
                peer -> {
                    throw new IllegalStateException(self + " has no connection to " + peer);
                },
                TransferLimits.DEFAULT);
        return new StoredValues(store, () -> self, transfers);
    }

    /**
     * Saves values so that they outlive their owners. An embedded node has no such service.
     *
     * @param peers finds the process that holds an object, which then saves it
     */
    public record DurableStorage(DurableValues values, Function<ProcessId, BulkPeer> peers) {}

    /** Sets the service that saves values. Must be called before the first value is saved. */
    public void setDurableStorage(DurableStorage how) {
        durableStorage = how;
    }

    /** Whether values can outlive this process. */
    public boolean hasDurableStorage() {
        return durableStorage != null;
    }

    public DurableValues durable() {
        return Objects.requireNonNull(durableStorage, "an embedded node").values();
    }

    /** Saves the bytes as a durable value. */
    public DurableValue save(byte[] bytes) {
        return durable().save(new Blob.InSegment(MemorySegment.ofArray(bytes)));
    }

    /**
     * Saves the bytes as a durable value.
     *
     * @param key an unused key, under which the store keeps the bytes while they are sent
     */
    public DurableValue save(CopyKey key, Layout value, String maker) {
        return withBytes(key, value, maker, durable()::save);
    }

    /** The hash under which {@link #save(CopyKey, Layout, String)} would save the value. */
    public String hash(CopyKey key, Layout value, String maker) {
        return withBytes(key, value, maker, ProcessValues::hash);
    }

    private <T> T withBytes(CopyKey key, Layout value, String maker, Function<Blob, T> how) {
        put(key, value, maker);
        try (Pin pin = store.pin(key).orElseThrow()) {
            return how.apply(new Blob.InSegment(pin.bytes()));
        } finally {
            store.free(key);
        }
    }

    /** The hash under which {@link #save(Outcome.Stored)} would save the object. Fetches it like {@link #read}. */
    public String hash(Outcome.Stored stored) {
        return withPin(stored, pin -> ProcessValues.hash(new Blob.InSegment(pin.bytes())));
    }

    /** Has the process that holds the object save it as a durable value, so that its bytes are not copied here. Throws {@link MissedCopy} if that process does not have them. */
    public DurableValue save(Outcome.Stored stored) {
        if (stored.at().equals(self.get())) {
            try (Pin pin = store.pin(stored.copy()).orElseThrow(() -> new MissedCopy(stored, missing(stored.copy())))) {
                return durable().save(new Blob.InSegment(pin.bytes()));
            }
        }
        BulkPeer there = Objects.requireNonNull(durableStorage).peers().apply(stored.at());
        try {
            return there.saveObject(stored.copy()).get();
        } catch (ExecutionException e) {
            if (isMissed(e.getCause())) throw new MissedCopy(stored, e.getCause());
            if (e.getCause() instanceof TransferException refused)
                throw new ObjectStoreFullException(ErrorCode.DURABLE_STORE_FULL, refused.detail(), refused);
            throw lost(stored, e.getCause());
        } catch (InterruptedException e) {
            throw InterruptedWaits.exception("Saving object " + stored.copy().ref());
        }
    }

    public ObjectStore objects() {
        return store;
    }

    /** The place of pinned bytes, for child processes. */
    public Optional<SharedMemory.Place> placeOf(MemorySegment bytes) {
        return transfers.placeOf(bytes);
    }

    /** Sets the receiver of events about stored values. */
    public void watchedBy(StoreWatch observer) {
        watch = observer;
    }

    /** @param maker the name of the task that made the value, for messages */
    public void put(CopyKey key, Layout value, String maker) {
        var wanted = new NewObject(key, CopyKind.PRIMARY, value.sizeBytes(), maker);
        long beginNanos = System.nanoTime();
        try (Reservation room = store.reserve(wanted)) {
            value.writeTo(room.memory(), room::copy);
            room.seal().close();
            watch.copied(0, System.nanoTime() - beginNanos);
        } catch (ObjectStoreFullException full) {
            watch.refused(String.valueOf(full.getMessage()));
            throw full;
        }
    }

    /**
     * Reads a value, after fetching its bytes if they are elsewhere. Throws {@link MissedCopy} if the bytes are
     * missing.
     */
    public <T extends @Nullable Object> T read(Outcome.Stored stored, Function<ValueMemory, T> how) {
        return withPin(stored, pin -> how.apply(place(pin, stored)));
    }

    private <T extends @Nullable Object> T withPin(Outcome.Stored stored, Function<Pin, T> how) {
        long beginNanos = System.nanoTime();
        CompletableFuture<Pin> fetch = fetch(stored);
        try (Pin pin = fetch.get()) {
            long hereNanos = System.nanoTime();
            T read = how.apply(pin);
            watch.copied(hereNanos - beginNanos, System.nanoTime() - hereNanos);
            return read;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof MobulaException worded) throw worded;
            if (isMissed(e.getCause())) throw new MissedCopy(stored, e.getCause());
            throw lost(stored, e.getCause());
        } catch (InterruptedException e) {
            fetch.cancel(false); // the fetch then closes the pin itself
            var _ = fetch.thenAccept(Pin::close);
            throw InterruptedWaits.exception("Fetching object " + stored.copy().ref());
        }
    }

    /** Reads the pinned object. Bytes that this node had moved to disk may be lost there. */
    private static ValueMemory place(Pin pin, Outcome.Stored stored) {
        try {
            return new PinnedMemory(pin);
        } catch (ObjectLostException gone) {
            throw new MissedCopy(stored, gone);
        }
    }

    /**
     * Whether the copy is missing or its process is gone. Other errors are on this side, and would affect any other
     * copy, too.
     */
    private static boolean isMissed(Throwable cause) {
        return cause instanceof TransferException transfer
                && (transfer.reason() == TransferException.Reason.NOT_FOUND
                        || transfer.reason() == TransferException.Reason.PEER_GONE);
    }

    public static ObjectLostException lost(Outcome.Stored stored, Throwable cause) {
        return new ObjectLostException(
                ErrorCode.OBJECT_LOST,
                "Object %s (%,d bytes) cannot be fetched from %s: %s. Run the task that made it again"
                        .formatted(stored.copy().ref(), stored.sizeBytes(), stored.at(), cause.getMessage()),
                cause);
    }

    /** Pins the bytes for reading. They may stay in the arena of another process. */
    private CompletableFuture<Pin> fetch(Outcome.Stored stored) {
        return fetch(stored, () -> transfers.read(stored.copy(), stored.at(), stored.sizeBytes()));
    }

    private CompletableFuture<Pin> fetch(Outcome.Stored stored, Supplier<CompletableFuture<Pin>> transfer) {
        if (!stored.at().equals(self.get())) return fetchRemote(stored, transfer);
        return store.pin(stored.copy())
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> CompletableFuture.failedFuture(missing(stored.copy())));
    }

    private TransferException missing(CopyKey key) {
        String why = store.lossOf(key).orElse("it is not in the store");
        return new TransferException(TransferException.Reason.NOT_FOUND, "Object " + key + ": " + why);
    }

    private CompletableFuture<Pin> fetchRemote(Outcome.Stored stored, Supplier<CompletableFuture<Pin>> transfer) {
        long start = System.nanoTime();
        CompletableFuture<Pin> fetch = transfer.get();
        if (fetch.isDone() && !fetch.isCompletedExceptionally()) return fetch; // a copy is already here
        String object = stored.copy().ref().object().toString();
        var _ = fetch.whenComplete((_, failure) -> watch.fetched(
                object,
                stored.sizeBytes(),
                start,
                failure == null ? StoreWatch.Arrival.CAME : StoreWatch.Arrival.FAILED));
        return fetch;
    }

    @Override
    public void fetch(HostedTask task, Port<HostEvent> host) {
        var fetches = new ArrayList<CompletableFuture<Pin>>();
        for (Dependency dependency : task.push.dependencies()) {
            if (dependency.outcome() instanceof Outcome.Stored stored) fetches.add(fetch(stored));
        }
        var _ = CompletableFuture.allOf(fetches.toArray(CompletableFuture[]::new))
                .whenComplete((_, failure) -> {
                    var pins = new ArrayList<Pin>();
                    for (CompletableFuture<Pin> fetch : fetches)
                        if (!fetch.isCompletedExceptionally()) pins.add(fetch.join());
                    if (failure != null) {
                        pins.forEach(Pin::close);
                        List<Dependency> missed = failed(task, fetches, StoredValues::isMissed);
                        if (missed.isEmpty())
                            host.accept(new HostEvent.ArgumentsFailed(task, lost(failed(task, fetches, _ -> true))));
                        else host.accept(new HostEvent.ArgumentsMissed(task, missed));
                        return;
                    }
                    pinned.put(task, pins);
                    host.accept(new HostEvent.ArgumentsReady(task));
                });
    }

    private static List<Dependency> failed(
            HostedTask task, List<CompletableFuture<Pin>> fetches, Predicate<Throwable> why) {
        var failed = new ArrayList<Dependency>();
        int index = 0;
        for (Dependency dependency : task.push.dependencies()) {
            if (!(dependency.outcome() instanceof Outcome.Stored)) continue;
            CompletableFuture<Pin> fetch = fetches.get(index++);
            if (fetch.isCompletedExceptionally() && why.test(fetch.exceptionNow())) failed.add(dependency);
        }
        return failed;
    }

    private static Failure lost(List<Dependency> failed) {
        Dependency first = failed.getFirst();
        ProcessId at = ((Outcome.Stored) first.outcome()).at();
        return new Failure.CopyLost(first.ref(), at, Failure.CopyLost.Why.UNREACHABLE);
    }

    @Override
    public void release(HostedTask task) {
        if (task.push.dependencies().isEmpty()) return; // saves the identity hash of the task, a call into the JVM
        List<Pin> pins = pinned.remove(task);
        if (pins != null) pins.forEach(Pin::close);
    }

    @Override
    public void drop(List<CopyKey> copies) {
        copies.forEach(store::free);
    }

    @Override
    public void bring(Outcome.Stored value, Consumer<Boolean> done) {
        var copy = fetch(value, () -> transfers.fetch(value.copy(), value.at(), value.sizeBytes()));
        var _ = copy.whenComplete((pin, failure) -> {
            boolean here = failure == null && store.keep(value.copy());
            if (pin != null) pin.close();
            done.accept(here);
        });
    }

    @Override
    public boolean keep(CopyKey copy) {
        return store.keep(copy);
    }

    @Override
    public void spare(List<CopyKey> copies) {
        copies.forEach(store::spare);
    }
}
