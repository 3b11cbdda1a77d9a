package io.mobula.services;

import io.mobula.api.Mobula;
import io.mobula.attach.message.DirectoryListing;
import io.mobula.cli.job.ActorKiller;
import io.mobula.cli.job.ActorSource;
import io.mobula.cli.job.Target;
import io.mobula.core.control.ClusterView;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.directory.ProjectNamespace;
import io.mobula.core.message.ActorEnd;
import io.mobula.session.JobRuntime;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Lists actors for {@code mobula actors}, and ends those of a project. */
public final class ActorsService implements ActorSource, ActorKiller {
    @Override
    public List<Actor> actors(Target target) {
        DirectoryListing listing = WatchService.directory(target);
        return listing.actors().stream()
                .map(actor -> actor(actor, listing.view()))
                .toList();
    }

    @Override
    public void killAll(Mobula session, Target project) {
        String why = "its project " + project.project().orElseThrow() + " was removed";
        WatchService.directory(project).actors().stream()
                .filter(actor -> !actor.isDead())
                .map(actor -> JobRuntime.of(session)
                        .process()
                        .directory()
                        .ask(new DirectoryRequest.EndActor(actor.id(), ActorEnd.KILLED, why)))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private static Actor actor(ActorRecord actor, ClusterView view) {
        return new Actor(
                ProjectNamespace.parse(actor.spec().namespace()).project().text(),
                actor.id().toString(),
                Optional.of(actor.spec().name()).filter(name -> !name.isEmpty()),
                simple(actor.spec().type()),
                state(actor),
                actor.host().map(view::nameOf),
                Math.max(0, actor.epoch() - 1),
                actor.spec().job().toString(),
                remark(actor.state()));
    }

    private static State state(ActorRecord actor) {
        boolean first = actor.epoch() <= 1;
        return switch (actor.state()) {
            case ActorRecord.Waiting _ -> first ? State.WAITING : State.RESTARTING;
            case ActorRecord.Placed _ -> first ? State.STARTING : State.RESTARTING;
            case ActorRecord.Alive _ -> State.ALIVE;
            case ActorRecord.Dead _ -> State.DEAD;
        };
    }

    private static Optional<String> remark(ActorRecord.State state) {
        return switch (state) {
            case ActorRecord.Waiting waiting -> Optional.of(waiting.why());
            case ActorRecord.Placed _, ActorRecord.Alive _ -> Optional.empty();
            case ActorRecord.Dead dead -> Optional.of(dead.why());
        };
    }

    private static String simple(String type) {
        return type.substring(type.lastIndexOf('.') + 1);
    }
}
