package io.mobula.store;

import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.api.resource.Bytes;
import io.mobula.api.spi.SharedMemory;
import io.mobula.core.id.CopyKey;
import io.mobula.core.id.ProcessId;
import io.mobula.core.store.SpillPolicy;
import io.mobula.store.memory.ArenaAddress;
import io.mobula.store.memory.ArenaMemory;
import io.mobula.store.memory.DriverMemory;
import io.mobula.store.memory.NativeMemory;
import io.mobula.store.memory.ProgramMemory;
import io.mobula.store.spill.SpillFiles;
import io.mobula.store.spill.SpillRecord;
import io.mobula.store.spill.SpillStats;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Stores the objects of this process: in memory up to a capacity, and beyond that on disk. A sealed object never changes.
 *
 * <p>When memory is short, the store frees it in this order: it drops unread objects that are copies or already on disk; it asks for a garbage collection, because unreachable refs may hold objects;
 * it writes unread objects to disk. Writers wait for room for a limited time. Readers never wait: an object on disk is read from there.
 *
 * <p>Thread safety: any thread. {@link #reserve}, {@link #put} and reading from disk may block; nothing else does. The store's lock is not held while memory is requested from or returned to the
 * system.
 *
 * <p>Failure: {@link ObjectStoreFullException}, whose message names the largest objects.
 *
 * <p>Cost: a put copies the bytes once, a pin copies nothing.
 */
public final class ObjectStore implements AutoCloseable {
    /** Wait for room in a driver or an embedded node. Long enough for a garbage collection, or for a task or two to end. */
    private static final Duration PROGRAM_WAIT = Duration.ofSeconds(5);

    /** Wait for room in a program that spills. Long enough to write some GiB to disk. */
    private static final Duration SPILL_WAIT = Duration.ofSeconds(30);

    private final StoreState state;
    private final RoomQueue rooms;
    private final DiskReads disk;
    private final MemoryReclaimer reclaimer;
    private final Map<CopyKey, Arrival> arrivals = new ConcurrentHashMap<>();
    private final LongAdder movedIn = new LongAdder();
    private final LongAdder movedOut = new LongAdder();

    /** A store in process memory that never spills to disk. Writers do not wait for room. */
    public ObjectStore(Bytes capacity) {
        this(StoreSettings.inMemory(new NativeMemory(capacity.count()), Duration.ZERO));
    }

    /** The store of a Java driver; see {@link DriverMemory}. It never spills to disk. */
    public static ObjectStore ofDriver(Bytes capacity, Path arenaFolder) {
        return new ObjectStore(StoreSettings.inMemory(new DriverMemory(arenaFolder, capacity.count()), PROGRAM_WAIT));
    }

    /** The store of an embedded node, in process memory. It never spills to disk. */
    public static ObjectStore ofProgram(Bytes capacity) {
        return new ObjectStore(StoreSettings.inMemory(new NativeMemory(capacity.count()), PROGRAM_WAIT));
    }

    /**
     * The store of a program that lends its objects to other processes. It spills to disk.
     *
     * @param arenaFolder a folder in memory; objects that it has no room for lie in process memory
     * @param spillFolder see {@link SpillFiles#ofProgram}
     */
    public static ObjectStore sharedWithChildren(Bytes capacity, Path arenaFolder, Path spillFolder) {
        return new ObjectStore(new StoreSettings(
                ProgramMemory.open(arenaFolder, capacity.count()),
                Optional.of(SpillFiles.ofProgram(spillFolder)),
                SPILL_WAIT,
                System::gc,
                (_, _) -> {}));
    }

    public ObjectStore(StoreSettings settings) {
        this.state = new StoreState(settings);
        this.rooms = new RoomQueue(this, state, settings.roomWait(), this::usage);
        this.disk = new DiskReads(this, state, settings);
        this.reclaimer = new MemoryReclaimer(this, settings);
    }

    /** Reserves room for an object that will be written. Blocks until there is room. */
    public Reservation reserve(NewObject wanted) {
        return StoreWaits.await(reserveLater(wanted), wanted);
    }

    /**
     * Reserves room for an object that will be written. The future completes when there is room.
     *
     * <p>Completes on the caller's thread or on the store's own. Cancel the future to give up the room.
     *
     * @throws ObjectStoreFullException if the object is larger than the store, or if there is no room and the store does not wait
     * @throws IllegalStateException if the store already has an object with this key, or one is being written
     */
    public CompletableFuture<Reservation> reserveLater(NewObject wanted) {
        CompletableFuture<Reservation> room = rooms.request(new StoredObject(wanted, System.nanoTime()));
        if (!room.isDone()) reclaimer.wake();
        return room;
    }

    /** Stores a copy of the bytes. Blocks until there is room. */
    public void put(CopyKey key, MemorySegment bytes, String maker) {
        try (Reservation room = reserve(new NewObject(key, CopyKind.PRIMARY, bytes.byteSize(), maker))) {
            room.copy(bytes, room.memory());
            room.seal().close();
        }
    }

    /** Pins an object for reading; empty if the store has no sealed object with this key. */
    public Optional<Pin> pin(CopyKey key) {
        synchronized (state) {
            return state.sealed(key).map(this::pinned);
        }
    }

    /** Whether child processes can map the store's memory. */
    public boolean isShareable() {
        return state.memory.arena().isPresent();
    }

    /** The place of pinned bytes in the store's file; empty if they lie elsewhere. */
    public Optional<SharedMemory.Place> placeOf(MemorySegment bytes) {
        return state.memory.arena().flatMap(arena -> arena.placeOf(bytes));
    }

    public long capacityBytes() {
        synchronized (state) {
            return state.memory.capacityBytes();
        }
    }

    /** Turns a copy into a primary, which is never evicted, because the other copies are gone. Returns false if the object is not in this store. */
    public boolean keep(CopyKey key) {
        synchronized (state) {
            Optional<StoredObject> copy = state.sealed(key);
            copy.ifPresent(object -> state.changeKind(object, CopyKind.PRIMARY));
            return copy.isPresent();
        }
    }

    /** Allows the store to evict an object, because another process keeps it. */
    public void spare(CopyKey key) {
        synchronized (state) {
            state.sealed(key).ifPresent(object -> state.changeKind(object, CopyKind.COPY));
        }
    }

    /** The reason why an object was lost; empty if it was not. */
    public Optional<String> lossOf(CopyKey key) {
        synchronized (state) {
            return Optional.ofNullable(state.objects.get(key))
                    .filter(object -> object.state == StoredObject.State.LOST)
                    .map(object -> object.loss);
        }
    }

    /** Frees an object. Its bytes stay until the last reader or its writer is done. Unknown keys are ignored. */
    public void free(CopyKey key) {
        synchronized (state) {
            StoredObject object = state.objects.get(key);
            if (object == null) return;
            boolean writing = object.state == StoredObject.State.RESERVED;
            state.forget(object);
            state.freedBytes += object.sizeBytes;
            if (object.pins == 0 && !writing) state.release(object);
        }
        afterRelease();
    }

    /** Frees all objects of an owner that is dead and so cannot free them itself. */
    public void freeAllOf(ProcessId owner) {
        List<CopyKey> keys;
        synchronized (state) {
            keys = state.objects.keySet().stream()
                    .filter(key -> key.ref().owner().equals(owner))
                    .toList();
        }
        keys.forEach(this::free);
    }

    /** Counts the objects of which this process must keep the bytes, because no other process has a known copy. */
    public Primaries primaries() {
        synchronized (state) {
            int count = 0;
            long bytes = 0;
            for (StoredObject object : state.objects.values()) {
                if (object.kind != CopyKind.PRIMARY) continue;
                count++;
                bytes += object.sizeBytes;
            }
            return new Primaries(count, bytes);
        }
    }

    public record Primaries(int count, long bytes) {}

    /** The largest sealed objects, the largest first. */
    public List<Entry> largest(int most) {
        List<Entry> all;
        synchronized (state) {
            all = Inventory.sealed(state.objects.values()).stream()
                    .map(object -> new Entry(object.key, object.kind, object.sizeBytes, object.pins))
                    .toList();
        }
        return all.stream()
                .sorted(Comparator.comparingLong(Entry::sizeBytes).reversed())
                .limit(most)
                .toList();
    }

    /** Description of an object at a moment. */
    public record Entry(CopyKey key, CopyKind kind, long sizeBytes, int pins) {}

    public StoreStats stats() {
        synchronized (state) {
            List<StoredObject> sealed = Inventory.sealed(state.objects.values());
            return new StoreStats(
                    sealed.size(),
                    state.memory.capacityBytes(),
                    state.memory.usedBytes(),
                    state.memory.warmBytes(),
                    Inventory.copyBytes(sealed),
                    state.evicted,
                    movedIn.sum(),
                    movedOut.sum(),
                    state.spill.map(SpillFiles::stats).orElse(SpillStats.NONE));
        }
    }

    /** @param top number of the largest objects to list */
    public StoreReport report(int top) {
        synchronized (state) {
            return Inventory.report(stats(), state, rooms.size(), Inventory.largest(state, top));
        }
    }

    /** Frees all objects. The bytes of pinned ones stay until their last pin is closed. */
    @Override
    public void close() {
        List<CopyKey> keys;
        synchronized (state) {
            state.closed = true;
            keys = List.copyOf(state.objects.keySet());
        }
        rooms.close();
        keys.forEach(this::free);
        reclaimer.close();
        synchronized (state) {
            state.memory.close();
        }
        state.memory.settle();
    }

    Pin seal(StoredObject object) {
        synchronized (state) {
            if (object.state == StoredObject.State.RESERVED) object.become(StoredObject.State.SEALED);
            return pinned(object);
        }
    }

    private Pin pinned(StoredObject object) {
        state.pin(object);
        return new Pin(this, object, object.memory().map(MemorySegment::asReadOnly));
    }

    /** Pins an object again for a holder of a pin. This also works if the object was freed meanwhile. */
    Pin repin(StoredObject object, Optional<MemorySegment> bytes) {
        synchronized (state) {
            state.pin(object);
        }
        return new Pin(this, object, bytes);
    }

    /** Like {@link #repin} for a caller without a pin. Empty if the object's last pin was closed. */
    Optional<Pin> repinIfPinned(StoredObject object, MemorySegment bytes) {
        synchronized (state) {
            return object.pins == 0 ? Optional.empty() : Optional.of(repin(object, Optional.of(bytes)));
        }
    }

    Optional<ArenaAddress> arenaAddress() {
        return state.memory.arena().map(ArenaMemory::address);
    }

    boolean isClosed() {
        synchronized (state) {
            return state.closed;
        }
    }

    void unpin(StoredObject object) {
        boolean memoryIsShort;
        boolean wasLast;
        synchronized (state) {
            state.unpin(object);
            wasLast = object.pins == 0;
            memoryIsShort = wantedBytes() > 0;
        }
        if (wasLast) object.afterLastPin.ifPresent(Runnable::run);
        state.memory.settle();
        if (memoryIsShort) reclaimer.wake();
    }

    void abandon(StoredObject object) {
        synchronized (state) {
            state.forget(object);
            state.release(object);
        }
        afterRelease();
    }

    void afterRelease() {
        state.memory.settle();
        boolean wanted;
        synchronized (state) {
            wanted = rooms.size() > 0;
        }
        if (wanted || state.spill.map(SpillFiles::hasReleased).orElse(false)) reclaimer.wake();
    }

    /** The reserved objects that peers may read already. */
    Map<CopyKey, Arrival> arrivals() {
        return arrivals;
    }

    void countIn(long bytes) {
        movedIn.add(bytes);
    }

    void countOut(long bytes) {
        movedOut.add(bytes);
    }

    /** Loads the bytes of a pinned object that was not in memory when it was pinned. */
    MemorySegment load(StoredObject object) {
        return disk.load(object, rooms);
    }

    void readFromDisk(StoredObject object, long offset, ByteBuffer into) {
        disk.part(object, offset, into);
    }

    boolean isCopy(StoredObject object) {
        synchronized (state) {
            return object.kind == CopyKind.COPY;
        }
    }

    Optional<Path> fileOf(StoredObject object) {
        synchronized (state) {
            return object.file.map(SpillRecord::path);
        }
    }

    void serve() {
        rooms.serve();
    }

    void expire(long nowNanos) {
        rooms.expire(nowNanos);
    }

    boolean isWaitedFor() {
        synchronized (state) {
            return rooms.size() > 0;
        }
    }

    /** Allows the store to get more memory from the system without another garbage collection. Returns true if a writer may have waited for that. */
    boolean allowGrowth() {
        synchronized (state) {
            return state.growth.collected();
        }
    }

    long freedBytes() {
        synchronized (state) {
            return state.freedBytes;
        }
    }

    /** Number of bytes that must be freed in memory. */
    long wantedBytes() {
        synchronized (state) {
            return state.wantedBytes(rooms.firstBytes());
        }
    }

    /** Selects and pins the objects for the next file. The caller must call {@link #spilled} or {@link #notSpilled} afterwards. */
    List<StoredObject> nextFile(long wantedBytes) {
        synchronized (state) {
            List<StoredObject> next =
                    SpillPolicy.nextFile(state.idle.unsaved(), object -> object.sizeBytes, wantedBytes);
            for (StoredObject object : next) {
                state.pin(object);
                object.spilling = true;
            }
            return next;
        }
    }

    void spilled(List<StoredObject> written, List<SpillRecord> files) {
        synchronized (state) {
            for (int i = 0; i < written.size(); i++) written.get(i).file = Optional.of(files.get(i));
        }
        notSpilled(written);
    }

    void notSpilled(List<StoredObject> objects) {
        synchronized (state) {
            for (StoredObject object : objects) {
                object.spilling = false;
                state.unpin(object);
            }
        }
        state.memory.settle();
    }

    private StoreFullMessages.Usage usage() {
        var reasons = new ArrayList<String>();
        state.memory.refusal().ifPresent(reasons::add);
        reclaimer.refusal().ifPresent(reasons::add);
        return new StoreFullMessages.Usage(
                state.memory.capacityBytes(),
                state.memory.usedBytes(),
                state.objects.size(),
                reasons,
                Inventory.largest(state, StoreFullMessages.NAMED));
    }
}
