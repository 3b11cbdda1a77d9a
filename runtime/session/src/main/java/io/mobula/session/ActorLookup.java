package io.mobula.session;

import io.mobula.api.ActorHandle;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.ActorSpec;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.process.DirectoryAccess;
import io.mobula.session.error.ActorNames;
import java.util.Optional;

/** Finds actors by name. */
public record ActorLookup(MobulaSession session) {
    <A> Optional<ActorHandle<A>> find(Class<A> type, String name) {
        return record(name).map(found -> handle(type, found));
    }

    Optional<ActorRecord> record(String name) {
        session.checkOpen();
        DirectoryAccess directory = session.runtime().process().directory();
        String what = "Finding actor '" + name + "'";
        DirectoryReply reply = BlockingWaits.forFuture(
                directory.ask(new DirectoryRequest.FindActor(session.storedNamespace(), name)), what, Long.MAX_VALUE);
        if (!(reply instanceof DirectoryReply.Found(ActorRecord found))) return Optional.empty();
        directory.learn(found);
        return Optional.of(found);
    }

    <A> ActorHandle<A> handle(Class<A> type, ActorRecord found) {
        ActorSpec spec = found.spec();
        if (!isA(type, spec.type())) {
            throw new IllegalArgumentException("%s of namespace '%s' is a %s, not a %s"
                    .formatted(
                            ActorNames.full(spec),
                            session.namespace(),
                            ActorNames.userClass(spec.type()),
                            type.getName()));
        }
        session.runtime().process().actors().callsTo(spec.id());
        ActorHold actorHold = ActorHold.of(spec, session.runtime().process().refs());
        return new ActorRef<>(session, spec, CallSettings.DEFAULT, actorHold);
    }

    /**
     * Whether the actor can be used as the given type. If this program lacks the actor's class, every interface is
     * accepted.
     */
    public static boolean isA(Class<?> type, String storedType) {
        if (type == Object.class) return true; // its loader has no class of a program
        String actors = ActorNames.javaClass(storedType);
        if (actors.equals(type.getName()) || actors.equals(Object.class.getName())) return true;
        try {
            return type.isAssignableFrom(Class.forName(actors, false, type.getClassLoader()));
        } catch (ClassNotFoundException | LinkageError elsewhere) {
            return type.isInterface(); // the actor's class may implement it
        }
    }
}
