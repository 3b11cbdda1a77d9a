package io.mobula.session.keys;

import io.mobula.api.error.ActorDiedException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.spi.ProjectName;
import io.mobula.core.directory.ActorRecord;
import io.mobula.session.ActorLookup;
import io.mobula.session.ActorRoute;
import io.mobula.session.BlockingWaits;
import io.mobula.session.JobRuntime;
import io.mobula.session.MobulaSession;
import io.mobula.session.error.ActorNames;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** The routes of one process to the shards of some actors by key. They follow new versions. Thread safety: any thread. */
final class KeyClient {
    private static final Logger LOG = LazyLogger.of(KeyClient.class);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Identity(ProjectName project, GroupName group) {}

    /** The routes for one number of shards. Each is made at its first use. */
    private record Routes(String type, AtomicReferenceArray<@Nullable ActorRoute> byShard) {}

    private final GroupName group;
    private final ShardActors actors;
    private final AtomicReference<@Nullable Routes> routes = new AtomicReference<>();

    /** The job of the latest call, whose storage is the most likely to be open. */
    private volatile JobRuntime runtime;

    private volatile Class<?> checkedType = Object.class;

    private KeyClient(MobulaSession session, GroupName group) {
        this.group = group;
        this.actors = ShardActors.of(session);
        this.runtime = session.runtime();
    }

    @SuppressWarnings("ReferenceEquality") // avoids a shared write in each call
    static KeyClient of(MobulaSession session, GroupName group) {
        KeyClient client = session.runtime()
                .process()
                .part(new Identity(session.project(), group), KeyClient.class, () -> new KeyClient(session, group));
        if (client.runtime != session.runtime()) client.runtime = session.runtime();
        return client;
    }

    @SuppressWarnings("ReferenceEquality") // classes are unique
    void checkIsA(Class<?> type) {
        if (type == checkedType) return;
        String defined = routes().type;
        if (!ActorLookup.isA(type, defined)) defined = definition().fields().getType();
        if (!ActorLookup.isA(type, defined))
            throw new IllegalArgumentException(
                    "The %s are of %s, not of %s. Give their class a file of its own, and use it in all programs"
                            .formatted(group, ActorNames.userClass(defined), type.getName()));
        checkedType = type;
    }

    GroupName group() {
        return group;
    }

    int shards() {
        return routes().byShard.length();
    }

    ActorRoute route(String key) {
        return route(GroupName.shardOf(key, shards()));
    }

    /** Failure: {@code KEYS_NOT_DEFINED}. */
    ActorRoute route(int shard) {
        AtomicReferenceArray<@Nullable ActorRoute> byShard = routes().byShard;
        ActorRoute known = byShard.get(shard);
        if (known != null) return known;
        ActorRecord actor = find(shard);
        synchronized (byShard) {
            known = byShard.get(shard);
            if (known != null) return known;
            var route = new ActorRoute(actors.process(), actor.spec(), group.name());
            follow(route, shard, actor);
            byShard.set(shard, route);
            return route;
        }
    }

    private Routes routes() {
        Routes known = routes.get();
        if (known != null) return known;
        Definition definition = definition();
        var made = new Routes(definition.fields().getType(), new AtomicReferenceArray<>(definition.shards()));
        return Objects.requireNonNullElse(routes.compareAndExchange(null, made), made);
    }

    private void follow(ActorRoute route, int shard, ActorRecord actor) {
        route.follow(actor, () -> Threads.virtual("mobula-key-route").start(() -> findSuccessor(route, shard, actor)));
    }

    private void findSuccessor(ActorRoute route, int shard, ActorRecord dead) {
        if (actors.process().actors().isClosed()) return;
        try {
            follow(route, shard, find(shard));
        } catch (ActorDiedException undefined) {
            AtomicReferenceArray<@Nullable ActorRoute> byShard = Objects.requireNonNull(routes.get()).byShard;
            synchronized (byShard) {
                byShard.set(shard, null);
            }
            route.end("the " + group + " were removed, or their code no longer runs");
        } catch (RuntimeException unreadable) {
            LOG.debug("Could not look for the new version of the {}", group, unreadable);
            var _ = actors.process().timers().after(RETRY_NANOS, () -> follow(route, shard, dead));
        }
    }

    private ActorRecord find(int shard) {
        for (Definition present = definition(); ; ) {
            Optional<ActorRecord> actor =
                    BlockingWaits.forFuture(actors.find(present.shardName(shard)), "Finding the " + group);
            if (actor.isPresent()) return actor.get();
            Definition newer = definition();
            if (newer.equals(present)) throw undefined("have a saved state, but their code no longer runs");
            present = newer;
        }
    }

    private Definition definition() {
        return Definition.find(runtime.runStorage(actors.project()).journal(), group)
                .orElseThrow(() -> undefined("are not defined"));
    }

    private ActorDiedException undefined(String state) {
        return new ActorDiedException(
                ErrorCode.KEYS_NOT_DEFINED, "The %s %s. Call define(…) first".formatted(group, state), null);
    }
}
