package io.mobula.session.value;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.CaptureException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.resource.PlacementGroup;
import io.mobula.api.spi.LazyRef;
import io.mobula.core.directory.GroupSpec;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Outcome;
import io.mobula.process.Cell;
import io.mobula.process.LocalProcess;
import io.mobula.process.RefRegistry;
import io.mobula.session.ActorHold;
import io.mobula.session.ActorRef;
import io.mobula.session.CallSettings;
import io.mobula.session.CellRef;
import io.mobula.session.CountedHandle;
import io.mobula.session.JobRuntime;
import io.mobula.session.MobulaSession;
import io.mobula.session.ReservedGroup;
import io.mobula.session.error.ActorNames;
import io.mobula.wire.value.ActorHandleData;
import io.mobula.wire.value.RefsPort;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Converts refs and handles when values are encoded or decoded in a session. */
final class RefPorts {
    private RefPorts() {}

    /** Returns the runtime's own form of the ref. Throws if it belongs to another session or was released. */
    static CellRef<?> usable(ObjectRef<?> ref, JobRuntime runtime) {
        if (ref instanceof LazyRef<?> lazy) return usable(lazy.in(runtime.root()), runtime);
        if (!(ref instanceof CellRef<?> known))
            throw new IllegalArgumentException(ref + " is not a ref of this runtime");
        known.checkBelongsTo(runtime);
        known.checkOpen();
        return known;
    }

    /** The base of the ports that only encode. */
    abstract static class Exporting implements RefsPort {
        final JobRuntime runtime;

        Exporting(JobRuntime runtime) {
            this.runtime = runtime;
        }

        @Override
        public GroupSpec export(PlacementGroup group) {
            if (!(group instanceof ReservedGroup known))
                throw new IllegalArgumentException(group + " is not a group of this runtime");
            known.checkBelongsTo(runtime);
            return known.spec();
        }

        @Override
        public ObjectRef<?> resolve(RefKey key) {
            throw new IllegalStateException("nothing is decoded here: " + key);
        }

        @Override
        public Mobula session(String namespace) {
            throw new IllegalStateException("nothing is decoded here");
        }
    }

    /** Encodes refs and handles in values that leave this process. Keeps them reachable until the value was sent. */
    static final class Encoding extends Exporting {
        /** The refs and actor holds that must stay reachable. */
        final List<CountedHandle> kept = new ArrayList<>(0);

        Encoding(JobRuntime runtime) {
            super(runtime);
        }

        @Override
        public RefKey export(ObjectRef<?> ref) {
            CellRef<?> known = usable(ref, runtime);
            if (known.cell.owner.equals(runtime.self())) {
                runtime.process().refs().escape(known.cell);
                runtime.process().requestOutcome(known.cell); // the receiver of the ref cannot make its value
            }
            kept.add(known);
            return runtime.process().refs().present(known.cell);
        }

        @Override
        public ActorHandleData export(ActorHandle<?> handle) {
            if (!(handle instanceof ActorRef<?> known))
                throw new IllegalArgumentException(handle + " is not a handle of this runtime");
            known.checkBelongsTo(runtime);
            known.checkNotReleased();
            if (known.spec().handle().isPresent()) kept.add(known.actorHold());
            return known.mark();
        }

        @Override
        public String export(Mobula session) {
            if (!(session instanceof MobulaSession known))
                throw new IllegalArgumentException(session + " is not a session of this runtime");
            known.checkBelongsTo(runtime);
            return known.namespace();
        }

        /**
         * Keeps the encoded refs and handles valid, even if their user releases them, until the result is run. Run it once.
         *
         * @param keys the keys under which they were written
         */
        Runnable beginUse(Collection<RefKey> keys) {
            RefRegistry registry = runtime.process().refs();
            var holds = new ArrayList<RefRegistry.Hold>(0);
            // Another process's ref may have been replaced, and the hold of its handle is on the earlier key.
            for (RefKey key : keys) if (!key.owner().equals(runtime.self())) holds.add(registry.hold(key));
            for (CountedHandle handle : kept) {
                handle.addUse();
                if (handle instanceof CellRef<?> ref && ref.cell.owner.equals(runtime.self()) && !ref.hasHold())
                    holds.add(registry.hold(ref.cell.key()));
            }
            return () -> {
                kept.forEach(CountedHandle::endUse);
                holds.forEach(Runnable::run);
            };
        }
    }

    /** Writes the refs in the factory of an actor that outlives this process. The values behind these refs are saved together with the factory, under the keys given here. */
    static final class DetachedFactory extends Exporting {
        private final String actor;
        final Map<RefKey, CellRef<?>> refs = new LinkedHashMap<>();

        DetachedFactory(JobRuntime runtime, String actor) {
            super(runtime);
            this.actor = actor;
        }

        @Override
        public RefKey export(ObjectRef<?> ref) {
            CellRef<?> known = usable(ref, runtime);
            DurableRefSource kept = DurableRefSource.of(known.cell);
            RefKey key = kept == null ? known.cell.key() : kept.ref().key();
            refs.put(key, known);
            return key;
        }

        @Override
        public ActorHandleData export(ActorHandle<?> handle) {
            if (handle instanceof ActorRef<?> known && known.spec().handle().isPresent())
                throw new CaptureException(
                        ErrorCode.CAPTURE_UNSHIPPABLE,
                        "Actor " + actor
                                + " is detached and outlives this program, but its factory captures a handle on "
                                + ActorNames.full(known.spec())
                                + ", which ends with this program. Make that one detached, too, or start it in the"
                                + " factory",
                        null);
            return new ActorState(runtime).export(handle);
        }

        @Override
        public String export(Mobula session) {
            return new Encoding(runtime).export(session);
        }
    }

    /**
     * Encodes an actor's state, which outlives every process. Refs are refused, because no process would hold them; so
     * are handles to actors that are not detached.
     */
    static final class ActorState extends Exporting {
        private final Map<Object, String> savedMapValues;

        ActorState(JobRuntime runtime) {
            this(runtime, Map.of());
        }

        ActorState(JobRuntime runtime, Map<Object, String> savedMapValues) {
            super(runtime);
            this.savedMapValues = savedMapValues;
        }

        @Override
        public Map<Object, String> savedMapValues() {
            return savedMapValues;
        }

        @Override
        public RefKey export(ObjectRef<?> ref) {
            return RefsPort.NONE.export(ref);
        }

        @Override
        public ActorHandleData export(ActorHandle<?> handle) {
            if (!(handle instanceof ActorRef<?> known) || known.spec().handle().isPresent())
                return RefsPort.NONE.export(handle);
            known.checkBelongsTo(runtime);
            return known.mark();
        }

        @Override
        public ObjectRef<?> resolve(RefKey key) {
            return RefsPort.NONE.resolve(key);
        }

        /**
         * Encodes a session in an actor's state as its namespace. The process that decodes it substitutes its own
         * session.
         */
        @Override
        public String export(Mobula session) {
            return session instanceof MobulaSession known ? known.namespace() : "";
        }
    }

    /** Decodes refs and handles in values that arrive. Handles are held for as long as user code has them. */
    abstract static class Decoding implements RefsPort {
        private final JobRuntime runtime;

        Decoding(JobRuntime runtime) {
            this.runtime = runtime;
        }

        /** The session that the decoded refs and handles use. */
        abstract MobulaSession session();

        @Override
        public RefKey export(ObjectRef<?> ref) {
            throw new IllegalStateException("nothing is encoded here: " + ref);
        }

        @Override
        public ActorHandle<?> resolve(ActorHandleData mark) {
            ActorHold actorHold = ActorHold.of(mark.spec(), runtime.process().refs());
            return new ActorRef<>(session(), mark.spec(), CallSettings.of(mark), actorHold);
        }

        @Override
        public PlacementGroup resolve(GroupSpec spec) {
            return new ReservedGroup(spec, runtime);
        }

        @Override
        public String export(Mobula value) {
            throw new IllegalStateException("nothing is encoded here: " + value);
        }

        @Override
        public Mobula session(String namespace) {
            return session().in(namespace);
        }

        /** The ref's cell: this process's own if it has one, else a new one for another owner's ref. */
        final Cell cell(RefKey key) {
            LocalProcess process = runtime.process();
            if (!key.owner().equals(process.self())) return Cell.of(key);
            Cell own = process.refs().own(key);
            if (own != null) return own;
            // the task runs again, but the refs that it holds were dropped after its first run
            Cell freed = Cell.of(key);
            freed.complete(new Outcome.Failed(new Failure.Freed(key)));
            return freed;
        }

        final CellRef<?> held(RefKey key, Cell cell) {
            var ref = new CellRef<Object>(cell, session());
            runtime.process().refs().hold(key, ref);
            return ref;
        }
    }

    /** Decodes values that user code reads. The refs in them are held for as long as user code has them. */
    static class UserValue extends Decoding {
        private final MobulaSession session;

        UserValue(MobulaSession session) {
            super(session.runtime());
            this.session = session;
        }

        @Override
        MobulaSession session() {
            return session;
        }

        @Override
        public ObjectRef<?> resolve(RefKey key) {
            return held(key, cell(key));
        }
    }
}
