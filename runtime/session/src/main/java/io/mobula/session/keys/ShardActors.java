package io.mobula.session.keys;

import io.mobula.api.spi.ProjectName;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.directory.ProjectNamespace;
import io.mobula.core.message.ActorEnd;
import io.mobula.process.LocalProcess;
import io.mobula.session.ActorRoute;
import io.mobula.session.MobulaSession;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Finds the actors of shards in the directory. They have a namespace of their own in each project. */
record ShardActors(LocalProcess process, ProjectName project) {
    /** Failure: {@code ACCESS_DENIED} for a viewer, whose requests the directory would never answer. */
    static ShardActors of(MobulaSession session) {
        session.checkOpen();
        return new ShardActors(session.runtime().process(), session.project());
    }

    String storedNamespace() {
        return new ProjectNamespace(project, ActorRoute.NAMESPACE).stored();
    }

    /** The living actor with this name. */
    CompletableFuture<Optional<ActorRecord>> find(String name) {
        return process.directory()
                .askForLong(new DirectoryRequest.FindActor(storedNamespace(), name))
                .thenApply(reply ->
                        reply instanceof DirectoryReply.Found found ? Optional.of(found.actor()) : Optional.empty());
    }

    /** Completes when no living actor has this name. */
    CompletableFuture<Void> whenEnded(String name) {
        return find(name)
                .thenCompose(found -> found.map(this::whenEnded).orElse(CompletableFuture.completedFuture(null)));
    }

    private CompletableFuture<Void> whenEnded(ActorRecord actor) {
        var ended = new CompletableFuture<Void>();
        ActorRoute.watch(process, actor, _ -> {}, () -> ended.complete(null));
        return ended;
    }

    /** Kills the actor with this name, unless it runs and ends by itself within this time. */
    CompletableFuture<DirectoryReply> end(String name, Duration patience) {
        return find(name)
                .thenCompose(found -> found.map(actor -> end(actor, patience))
                        .orElse(CompletableFuture.completedFuture(new DirectoryReply.Done())));
    }

    private CompletableFuture<DirectoryReply> end(ActorRecord actor, Duration patience) {
        var kill = new DirectoryRequest.EndActor(actor.id(), ActorEnd.KILLED, "its definition is no longer in force");
        long waitMillis = actor.state() instanceof ActorRecord.Waiting ? 0 : patience.toMillis();
        return whenEnded(actor)
                .completeOnTimeout(null, waitMillis, TimeUnit.MILLISECONDS)
                .thenCompose(_ -> process.directory().askForLong(kill));
    }
}
