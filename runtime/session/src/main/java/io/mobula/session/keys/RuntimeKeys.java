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
import io.mobula.core.keys.Levels;
import io.mobula.session.ActorRoute;
import io.mobula.session.CellRef;
import io.mobula.session.MobulaSession;
import io.mobula.session.RunningTask;
import java.io.Serializable;
import java.lang.annotation.Target;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The runtime's {@link KeyService}. */
public final class RuntimeKeys implements KeyService {
    public static final KeyService INSTANCE = new RuntimeKeys();

    private RuntimeKeys() {}

    @Override
    public void define(Group group, KeyOptions options, Fn<String, ?> factory) {
        MobulaSession session = session(group);
        session.checkOpen();
        Body body = Body.of(factory);
        session.runtime().payloads().checkLasting("The factory of the keys", body);
        session.runtime().warnings().check(body);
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
        return submit(prepare(target, new ShardRequest.Call(target.key(), body), Body.of(body), ActorRoute::<R>submit));
    }

    @Override
    public void send(Target target, Serializable body) {
        KeyCall<Object> call =
                prepare(target, new ShardRequest.Call(target.key(), body), Body.of(body), ActorRoute::submit);
        KeyTurn turn = runningTurn();
        if (turn != null) {
            turn.attempt().calls().send(call);
            return;
        }
        CellRef<?> sent = submit(call.asStoredSend());
        ActorRoute.logFailure(sent, CalledKey.of(call)::describe);
        call.from()
                .runtime()
                .root()
                .lifecycle()
                .awaitAtEnd(sent, call.client().route(target.key()).job());
    }

    @Override
    public Optional<String> awaitSends(Mobula session) {
        return session(session).lifecycle().awaitSends();
    }

    @Override
    public <T> ObjectStream<T> stream(Target target, ActorStream<?, T> body) {
        var request = new ShardRequest.Call(target.key(), new Bodies.StreamedCall<>(body, StreamBuffer.DEFAULT));
        return ActorRoute.stream(session(target.group()), how -> submit(prepare(target, request, Body.of(body), how)));
    }

    @Override
    public ObjectRef<Void> delete(Target target) {
        ActorCall<KeyHandle<?>, ?> named = KeyHandle::delete;
        return submit(prepare(target, new ShardRequest.Delete(target.key()), Body.of(named), ActorRoute::<Void>submit));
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

    private static <R extends @Nullable Object> KeyCall<R> prepare(
            Target target, ShardRequest.InTurn request, Body named, ActorRoute.Submit<R> how) {
        MobulaSession session = session(target.group());
        var group = new GroupName(session.namespace(), target.group().name());
        KeyClient client = KeyClient.of(session, group);
        client.checkIsA(target.group().type());
        // An interrupt may come after the turn's changes have entered a commit, and must not take its calls back then.
        MobulaSession from = runningTurn() == null ? session : session.outlivingItsBody();
        return new KeyCall<>(from, client, request, named, target.timeoutNanos(), how);
    }

    /** Submits the call at the level of the calling thread. */
    private static <R extends @Nullable Object> CellRef<R> submit(KeyCall<R> call) {
        KeyTurn turn = runningTurn();
        if (turn != null) return turn.attempt().calls().call(call);
        return call.submit(RunningTask.current() == null ? Levels.PROGRAM : Levels.TASK);
    }

    private static @Nullable KeyTurn runningTurn() {
        RunningTask running = RunningTask.current();
        return running != null && running.actor() instanceof KeyTurn turn ? turn : null;
    }
}
