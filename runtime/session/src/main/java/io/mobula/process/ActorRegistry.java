package io.mobula.process;

import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.ActorSpec;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.RefKey;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The actors that this process knows: those it calls, the living ones of the jobs that it follows, and those whose handles it counts. */
public final class ActorRegistry {
    private final ConcurrentHashMap<ActorId, OutgoingCalls> callsByActor = new ConcurrentHashMap<>();
    /** The latest records of living actors, whether or not this process calls them. */
    private final ConcurrentHashMap<ActorId, ActorRecord> living = new ConcurrentHashMap<>();

    private final ConcurrentHashMap<RefKey, ActorId> handles = new ConcurrentHashMap<>();
    private final Shapes shapes;
    private volatile boolean closed;

    ActorRegistry(Shapes shapes) {
        this.shapes = shapes;
    }

    /** The calls to an actor. All handles in this process share it until the actor is dead. */
    public OutgoingCalls callsTo(ActorId actor) {
        OutgoingCalls known = callsByActor.get(actor);
        if (known != null) return known;
        OutgoingCalls calls = callsByActor.computeIfAbsent(actor, id -> new OutgoingCalls(id, shapes));
        ActorRecord record = living.get(actor);
        if (record != null) calls.learn(record);
        if (closed) calls.close();
        return calls;
    }

    /** Closes the outgoing calls of all actors, because no further deaths will be reported. */
    void close() {
        closed = true;
        callsByActor.values().forEach(OutgoingCalls::close);
    }

    public boolean isClosed() {
        return closed;
    }

    /** Notes the ref that represents all handles to an actor in reference counting. */
    void standsFor(RefKey handle, ActorId actor) {
        handles.put(handle, actor);
    }

    /** The actor whose last handle was dropped, if the freed ref represented one. */
    Optional<ActorId> freed(RefKey ref) {
        return handles.isEmpty() ? Optional.empty() : Optional.ofNullable(handles.remove(ref));
    }

    /** The properties of an actor; empty unless it is known to live. */
    public Optional<ActorSpec> spec(ActorId actor) {
        return Optional.ofNullable(living.get(actor)).map(ActorRecord::spec);
    }

    /** The living actors of the followed jobs. */
    public Collection<ActorRecord> living() {
        return living.values();
    }

    void learn(ActorRecord record) {
        ActorId actor = record.id();
        if (record.isDead()) {
            living.remove(actor);
            record.spec().handle().ifPresent(handles::remove);
        } else {
            living.merge(actor, record, (old, next) -> next.version() > old.version() ? next : old);
        }
        OutgoingCalls calls = record.isDead() ? callsByActor.remove(actor) : callsByActor.get(actor);
        if (calls != null) calls.learn(record);
    }
}
