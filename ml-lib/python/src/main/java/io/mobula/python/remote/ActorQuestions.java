package io.mobula.python.remote;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.error.ActorNameTakenException;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Answers the {@link Questions} that start, find and kill actors. */
record ActorQuestions(Peer peer, Peer.Scope scope) {
    @Nullable
    Object answer(String name, AskedValues in) throws IOException, InterruptedException {
        return switch (name) {
            case "start" -> start(in.held(), in.held(), in.inputs());
            case "find" ->
                scope.session()
                        .withNamespace(in.text())
                        .find(Object.class, in.text())
                        .map(this::described)
                        .orElse(null);
            case "own_handle" ->
                scope.actor()
                        .map(actor -> described(actor.self(RemoteActor.class)))
                        .orElse(null);
            case "describe" ->
                inSideGroup(in.held())
                        .map(side -> side.call(RemoteActor::description).get(Questions.FOR_EVER))
                        .orElse(null);
            default -> {
                kill(in.held(), in.flag());
                yield null;
            }
        };
    }

    private Map<String, ?> start(Options options, Code code, Inputs inputs) throws IOException, InterruptedException {
        var factory = new RemoteActor.Factory(
                options.flag("isDetached")
                        ? peer.program().lasting(scope.session(), options.variables())
                        : peer.program().with(options.variables()),
                code,
                options.text("type").orElseThrow(),
                options.flag("isSaved"),
                options.text("description").orElseThrow(),
                inputs);
        return described(findOrStart(options, factory));
    }

    /** {@code getOrStart} would not tell whether this process has started the actor. */
    private ActorHandle<?> findOrStart(Options options, RemoteActor.Factory factory) {
        Mobula session = scope.session().withNamespace(options.text("namespace").orElseThrow());
        Optional<String> reusedName = options.text("name").filter(_ -> options.flag("mayExist"));
        while (true) {
            Optional<ActorHandle<Object>> found = reusedName.flatMap(name -> session.find(Object.class, name));
            if (found.isPresent()) return found.get();
            try {
                ActorHandle<RemoteActor> actor = options.actor(session).start(factory);
                if (scope.task().isPresent() && !options.flag("isDetached")) peer.started.add(actor);
                return actor;
            } catch (ActorNameTakenException taken) {
                if (reusedName.isEmpty()) throw taken;
            }
        }
    }

    private Map<String, ?> described(ActorHandle<?> actor) {
        return Map.of("handle", peer.held.give(actor), "id", actor.id());
    }

    /** Empty if Java has started the actor. */
    private static Optional<ActorHandle<RemoteActor>> inSideGroup(ActorHandle<RemoteActor> actor) {
        try {
            return Optional.of(actor.withGroup(RemoteActor.SIDE_GROUP));
        } catch (IllegalArgumentException noSuchGroup) {
            return Optional.empty();
        }
    }

    private static void kill(ActorHandle<RemoteActor> actor, boolean mayRestart) {
        if (!mayRestart) actor.kill();
        else {
            var _ = inSideGroup(actor)
                    .orElseThrow(() ->
                            new IllegalArgumentException("Mobula does not have no_restart=False for Java's actors"))
                    .run(RemoteActor::crash)
                    .outcome();
        }
    }
}
