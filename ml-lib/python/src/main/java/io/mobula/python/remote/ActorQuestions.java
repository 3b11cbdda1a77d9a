package io.mobula.python.remote;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.error.ActorNameTakenException;
import java.util.Optional;

/** Reads the {@link Questions} that start, find and kill actors. */
record ActorQuestions(Peer peer, Peer.Scope scope) {
    Peer.Answer read(Message question) {
        HeldObjects held = peer.held;
        return switch (question.kind) {
            case START -> start(held.read(question), held.read(question), Orders.inputs(question, held));
            case FIND ->
                answer -> scope.session()
                        .withNamespace(question.text())
                        .find(Object.class, question.text())
                        .ifPresent(actor -> write(actor, answer));
            case DESCRIBE -> describe(held.read(question));
            case KILL -> kill(held.read(question), question.flag());
            case OWN_HANDLE -> answer -> scope.actor().ifPresent(actor -> write(actor.self(RemoteActor.class), answer));
            default -> throw new IllegalStateException(question.kind + " is not about an actor");
        };
    }

    private Peer.Answer start(Options options, Code code, Inputs inputs) {
        var factory = new RemoteActor.Factory(
                scope.program().with(options.variables()),
                code,
                options.text("type").orElseThrow(),
                options.flag("isSaved"),
                options.text("description").orElseThrow(),
                inputs);
        return answer -> write(findOrStart(options, factory), answer);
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

    private void write(ActorHandle<?> actor, Message answer) {
        answer.add(peer.held.add(actor)).add(actor.id());
    }

    /** Empty if Java has started the actor. */
    private static Optional<ActorHandle<RemoteActor>> inSideGroup(ActorHandle<RemoteActor> actor) {
        try {
            return Optional.of(actor.withGroup(RemoteActor.SIDE_GROUP));
        } catch (IllegalArgumentException noSuchGroup) {
            return Optional.empty();
        }
    }

    private static Peer.Answer describe(ActorHandle<RemoteActor> actor) {
        return answer -> inSideGroup(actor)
                .ifPresent(
                        side -> answer.add(side.call(RemoteActor::description).get(Questions.FOR_EVER)));
    }

    private static Peer.Answer kill(ActorHandle<RemoteActor> actor, boolean mayRestart) {
        if (!mayRestart) return _ -> actor.kill();
        ActorHandle<RemoteActor> side = inSideGroup(actor)
                .orElseThrow(
                        () -> new IllegalArgumentException("Mobula does not have no_restart=False for Java's actors"));
        return _ -> {
            var _ = side.run(RemoteActor::crash).outcome();
        };
    }
}
