package io.mobula.api.shapes;

import io.mobula.api.ActorContext;
import io.mobula.api.ActorHandle;
import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.ObjectStream;
import io.mobula.api.StreamBuffer;
import io.mobula.api.TaskContext;
import io.mobula.api.resource.Bytes;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.FileOffer;
import io.mobula.api.spi.KeyService;
import io.mobula.api.spi.MapBatch;
import io.mobula.api.spi.MobulaProvider;
import io.mobula.api.spi.Outlet;
import io.mobula.api.spi.RunStorage;
import java.util.List;
import java.util.Map;

/** A runtime without functions, for tests that only look for one. */
public final class StandInProvider implements MobulaProvider {
    @Override
    public Mobula connect(ConnectOptions options) {
        throw new IllegalStateException("connects to nothing");
    }

    @Override
    public Mobula current() {
        throw new IllegalStateException("no task runs here");
    }

    @Override
    public TaskContext context() {
        throw new IllegalStateException("no task runs here");
    }

    @Override
    public ActorContext actorContext() {
        throw new IllegalStateException("no actor runs here");
    }

    @Override
    public <T> Outlet<T> outlet(StreamBuffer buffer) {
        throw new IllegalStateException("no task runs here");
    }

    @Override
    public <T> ObjectRef<T> flatten(ObjectRef<? extends ObjectRef<? extends T>> ref) {
        throw new IllegalStateException("no task runs here");
    }

    @Override
    public RunStorage runStorage(Mobula session) {
        throw new IllegalStateException("stores nothing");
    }

    @Override
    public <T> T callAsTask(Mobula session, TaskContext context, ScopedValue.CallableOp<T, Throwable> body)
            throws Throwable {
        throw new IllegalStateException("runs nothing");
    }

    @Override
    public MapBatch.Answer run(MapBatch batch) throws Exception {
        throw new IllegalStateException("runs nothing");
    }

    @Override
    public KeyService keys() {
        throw new IllegalStateException("runs nothing");
    }

    @Override
    public String describeRunningCluster() {
        throw new IllegalStateException("runs nothing");
    }

    @Override
    public Mobula embeddedWithStore(Resources capacity, Bytes storeSize) {
        throw new IllegalStateException("runs nothing");
    }

    @Override
    public Mobula connectWithStore(ConnectOptions options, FileOffer files) {
        throw new IllegalStateException("runs nothing");
    }

    @Override
    public <A> ActorHandle<A> withMaxRetries(ActorHandle<A> actor, int count) {
        throw new IllegalStateException("runs nothing");
    }

    @Override
    public ObjectRef<?> endOf(ObjectStream<?> stream) {
        throw new IllegalStateException("runs nothing");
    }

    @Override
    public Resources freeResources(Mobula session) {
        throw new IllegalStateException("runs nothing");
    }

    @Override
    public Map<String, List<String>> actorNames(Mobula session) {
        throw new IllegalStateException("runs nothing");
    }
}
