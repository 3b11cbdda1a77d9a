package io.mobula.session;

import io.mobula.api.ActorHandle;
import io.mobula.api.error.CodeException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.spi.CodeHash;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.ActorSpec;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.process.DirectoryAccess;
import io.mobula.session.error.ActorNames;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** Finds actors by name. */
public record ActorLookup(MobulaSession session) {
    static final ClassValue<OptionalLong> CLASS_HASHES = new ClassValue<>() {
        @Override
        protected OptionalLong computeValue(Class<?> type) {
            return CodeHash.ofActorClass(type);
        }
    };

    <A> Optional<ActorHandle<A>> find(Class<A> type, String name) {
        return record(name).map(found -> {
            // A program that asks for a supertype has no code of its own in mind.
            if (found.spec().type().equals(type.getName())) checkCode(found.spec(), () -> CLASS_HASHES.get(type));
            return handle(type, found);
        });
    }

    /** Refuses the actor of another program if this program has other code for its class (ADR 142). */
    void checkCode(ActorSpec running, Supplier<OptionalLong> ownHash) {
        if (running.codeHash().isEmpty() || running.job().equals(session.job())) return;
        OptionalLong own = ownHash.get();
        if (own.isEmpty() || own.equals(running.codeHash())) return;
        throw new CodeException(
                ErrorCode.CODE_MISMATCH,
                "%s was started with other code for %s than this program has. To replace it, stop what find(Object.class, name) returns, and start it again; take its snapshot() first if you need its state. To call its code, find it by an interface"
                        .formatted(ActorNames.full(running), ActorNames.userClass(running.type())),
                null);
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
