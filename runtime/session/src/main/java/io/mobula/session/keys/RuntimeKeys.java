package io.mobula.session.keys;

import io.mobula.api.ActorCall;
import io.mobula.api.ActorStream;
import io.mobula.api.Fn;
import io.mobula.api.KeyHandle;
import io.mobula.api.KeyOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.ObjectStream;
import io.mobula.api.StreamBuffer;
import io.mobula.api.spi.Bodies;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.KeyAdmin;
import io.mobula.api.spi.KeyService;
import io.mobula.api.spi.ShardRequest;
import io.mobula.session.ActorRoute;
import io.mobula.session.CellRef;
import io.mobula.session.MobulaSession;
import io.mobula.session.RunningTask;
import java.io.Serializable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The runtime's {@link KeyService}. */
public final class RuntimeKeys implements KeyService {
    public static final KeyService INSTANCE = new RuntimeKeys();

    private RuntimeKeys() {}

    @Override
    public void define(Group group, KeyOptions options, Fn<String, ?> factory) {
        MobulaSession session = session(group);
        session.checkBody(Body.of(factory));
        new KeyDefiner(session, name(group)).define(group.type(), options, factory);
    }

    @Override
    public void remove(Group group) {
        new KeyDefiner(session(group), name(group)).remove();
    }

    @Override
    public Stream<String> keys(Group group, String prefix) {
        return KeyPages.sorted(session(group), name(group), prefix);
    }

    @Override
    public <R extends @Nullable Object> CellRef<R> call(Target target, Serializable body) {
        try (var call = new OutgoingCall(target)) {
            return call.submit(new ShardRequest.Call(target.key(), call.level, body), Body.of(body));
        }
    }

    @Override
    public void send(Target target, Serializable body) {
        ActorRoute.logFailure(call(target, body));
    }

    @Override
    public <T> ObjectStream<T> stream(Target target, ActorStream<?, T> body) {
        try (var call = new OutgoingCall(target)) {
            var request = new ShardRequest.Call(
                    target.key(), call.level, new Bodies.StreamedCall<>(body, StreamBuffer.DEFAULT));
            return call.route.stream(call.of(request, Body.of(body)), call::opened);
        }
    }

    @Override
    public ObjectRef<Void> delete(Target target) {
        ActorCall<KeyHandle<?>, ?> named = KeyHandle::delete;
        try (var call = new OutgoingCall(target)) {
            return call.submit(new ShardRequest.Delete(target.key(), call.level), Body.of(named));
        }
    }

    @Override
    public KeyAdmin admin(Mobula session) {
        return new RuntimeKeyAdmin(session(session));
    }

    @Override
    public ShardRequest.Shard shard(ShardRequest.Start start) {
        return new KeyShard(start);
    }

    private static GroupName name(Group group) {
        return new GroupName(session(group).namespace(), group.name());
    }

    private static MobulaSession session(Group group) {
        return session(group.session());
    }

    private static MobulaSession session(Mobula given) {
        if (given instanceof MobulaSession session) return session.here();
        throw new IllegalArgumentException(given + " is not a session of this runtime");
    }

    /** Sends one request to a key, at the level of the calling thread. */
    private static final class OutgoingCall implements AutoCloseable {
        final Target target;
        final MobulaSession session;
        final GroupName group;
        final ActorRoute route;
        final @Nullable NestedCalls nested;
        final int level;

        OutgoingCall(Target target) {
            this.target = target;
            this.session = session(target.group());
            this.group = new GroupName(session.namespace(), target.group().name());
            KeyClient client = KeyClient.of(session, group);
            client.checkIsA(target.group().type());
            this.route = client.route(target.key());
            RunningTask running = RunningTask.current();
            if (running != null && running.actor() instanceof KeyTurn turn) {
                this.nested = turn.nestedCalls();
                this.level = nested.reserveLevel(turn.level());
            } else {
                this.nested = null;
                this.level = running == null ? ShardActors.PROGRAM_LEVEL : ShardActors.TASK_LEVEL;
            }
        }

        ActorRoute.Call of(ShardRequest request, Body named) {
            return new ActorRoute.Call(
                    session, level, Body.of(new ShardRequest.Envelope(request)), named, target.timeoutNanos());
        }

        <R extends @Nullable Object> CellRef<R> submit(ShardRequest request, Body named) {
            return opened(route.submit(of(request, named)));
        }

        <R extends @Nullable Object> CellRef<R> opened(CellRef<R> call) {
            if (nested != null) nested.opened(call.cell, level, group, target.key());
            return call;
        }

        @Override
        public void close() {
            if (nested != null) nested.release(level);
        }
    }
}
