package io.mobula.session;

import io.mobula.api.ActorHandle;
import io.mobula.api.error.ActorNameTakenException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.CodeHash;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.ActorSpec;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.directory.ProjectNamespace;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.TaskId;
import io.mobula.core.message.Demand;
import io.mobula.process.Cell;
import io.mobula.process.OutgoingCalls;
import io.mobula.session.error.ActorNames;
import java.lang.ref.Reference;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** Starts one actor: prepares its factory and registers it in the directory. */
final class ActorStart {
    /** The namespace of the actors that serve. The warning at the end of a program names their deployments instead. */
    private static final String SERVING = "serve";

    private final MobulaSession session;
    private final JobRuntime runtime;
    private final ActorSettings settings;
    private final Body factory;

    ActorStart(MobulaSession session, ActorSettings settings, Body factory) {
        session.checkOpen();
        if (settings.policy().detached() && settings.name().isEmpty())
            throw new IllegalStateException("A detached actor can only be found by its name: give it one with name(…)");
        this.session = session;
        this.runtime = session.runtime();
        this.settings = settings;
        this.factory = factory;
        runtime.warnings().check(factory);
    }

    /**
     * The actor's placement. If the actor wants a process of its own, that process is requested here and ends with the
     * actor.
     */
    private RemoteSettings place() {
        if (settings.remote().isolation().isEmpty()) return settings.remote();
        String what = settings.name().isEmpty() ? factory.answerType().getSimpleName() : settings.name();
        var request = new OwnProcessRequest(session, what);
        return settings.policy().detached() ? request.askDetached(settings.remote()) : request.ask(settings.remote());
    }

    /** Starts the actor. Waits for the directory only if the actor has a name, which may be taken, or if many starts are unanswered. */
    <A> ActorHandle<A> start() {
        Entry entry = entry(factory.answerType());
        CompletableFuture<DirectoryReply> answer = entry.register();
        if (settings.name().isEmpty()) {
            // A failure reaches the user through the actor's calls, as it does without the wait.
            if (runtime.process().directory().isBacklogged())
                answered(answer.exceptionally(_ -> new DirectoryReply.Done()), entry.spec);
            return entry.handle();
        }
        if (answered(answer, entry.spec) instanceof DirectoryReply.NameTaken(ActorRecord by)) throw taken(by);
        return entry.started();
    }

    <A> ActorHandle<A> getOrStart(Class<A> type) {
        Optional<ActorRecord> found = new ActorLookup(session).record(settings.name());
        if (found.isPresent()) return existing(type, found.get());
        Entry entry = entry(type);
        return answered(entry.register(), entry.spec) instanceof DirectoryReply.NameTaken(ActorRecord by)
                ? existing(type, by) // another process has registered the name meanwhile
                : entry.started();
    }

    private <A> ActorHandle<A> existing(Class<A> type, ActorRecord found) {
        var lookup = new ActorLookup(session);
        ActorHandle<A> handle = lookup.handle(type, found);
        lookup.checkCode(found.spec(), () -> CodeHash.ofActor(factory));
        return handle;
    }

    /** Only a detached actor on a cluster outlives the build that has started it. */
    private OptionalLong codeHash() {
        return settings.policy().detached() && !runtime.isEmbedded() ? CodeHash.ofActor(factory) : OptionalLong.empty();
    }

    private DirectoryReply answered(CompletableFuture<DirectoryReply> answer, ActorSpec spec) {
        DirectoryReply reply = BlockingWaits.forFuture(answer, "The start of " + ActorNames.full(spec), Long.MAX_VALUE);
        return Objects.requireNonNull(reply);
    }

    private ActorNameTakenException taken(ActorRecord by) {
        ActorSpec spec = by.spec();
        return new ActorNameTakenException(
                ErrorCode.ACTOR_NAME_TAKEN,
                "No actor was started: the name '%s' in namespace '%s' belongs to %s, a %s of job %s, started by %s. Use getOrStart(…) or find(…) to get that actor, or choose another name or namespace"
                        .formatted(
                                spec.name(),
                                ProjectNamespace.parse(spec.namespace()).name(),
                                spec.id(),
                                ActorNames.userClass(spec.type()),
                                spec.job(),
                                spec.owner()),
                null);
    }

    private Entry entry(Class<?> javaClass) {
        OptionalLong codeHash = codeHash();
        boolean isOfSubtype = codeHash.isPresent() && !codeHash.equals(ActorLookup.CLASS_HASHES.get(javaClass));
        String type = isOfSubtype ? ActorNames.storedSupertype(javaClass) : ActorNames.storedType(javaClass, factory);
        TaskId drawn = session.nextLife(factory.code().codeHash());
        var id = new ActorId(drawn.high(), drawn.low());
        Payloads.Creation creation = settings.policy().detached()
                ? runtime.payloads().durableCreation(factory, settings.name())
                : runtime.payloads().creation(factory, id.toString());
        try {
            return entry(drawn, type, codeHash, creation);
        } catch (RuntimeException | Error refused) {
            creation.forget().run();
            throw refused;
        }
    }

    private Entry entry(TaskId drawn, String type, OptionalLong codeHash, Payloads.Creation creation) {
        var id = new ActorId(drawn.high(), drawn.low());
        // Request the actor's own process after all checks: a refused actor would leave the process running.
        RemoteSettings place = place();
        Demand demand =
                place.inBundle("Actor " + (settings.name().isEmpty() ? ActorNames.userClass(type) : settings.name()));
        Optional<Cell> cell = settings.policy().detached()
                ? Optional.empty()
                : Optional.of(Cell.ofPut(runtime.self(), runtime.process().nextNumber(), "handles on " + id, drawn));
        var spec = new ActorSpec(
                id,
                session.job(),
                runtime.self(),
                cell.map(Cell::key),
                session.storedNamespace(),
                settings.name(),
                type,
                demand,
                place.bundle().map(ReservedGroup.Part::id),
                settings.lanes(),
                settings.policy().startedBy(session.inherited().lifetime()));
        return new Entry(spec.with(creation.values()).withCodeHash(codeHash), creation, cell, place);
    }

    /** An actor's entry in the directory, ready to be registered. */
    private final class Entry {
        final ActorSpec spec;
        private final Payloads.Creation creation;
        private final ActorHold actorHold;
        private final RemoteSettings place;

        Entry(ActorSpec spec, Payloads.Creation creation, Optional<Cell> cell, RemoteSettings place) {
            this.spec = spec;
            this.creation = creation;
            this.place = place;
            this.actorHold = cell.map(own -> ActorHold.of(own, runtime)).orElse(ActorHold.OF_DETACHED);
        }

        /**
         * Registers the actor. The values captured by its factory, and its own process if it has one, are kept until
         * the actor can no longer be restarted.
         */
        CompletableFuture<DirectoryReply> register() {
            OutgoingCalls calls = runtime.process().actors().callsTo(spec.id());
            // do not capture this entry: it holds the handle that keeps the actor alive
            Payloads.Creation until = creation;
            RemoteSettings process = place;
            boolean isolated = settings.remote().isolation().isPresent();
            if (isolated && !spec.detached()) calls.whenDead(() -> OwnProcessRequest.end(process));
            calls.whenDead(() -> {
                try {
                    until.forget().run();
                } finally {
                    Reference.reachabilityFence(until.kept());
                }
            });
            var answer = runtime.process().directory().create(new DirectoryRequest.CreateActor(spec, creation.bytes()));
            if (!spec.detached()) holdUntil(answer);
            if (!isolated || !spec.detached()) return answer;
            // The directory ends a detached actor's process with the actor. A failure may mean that only the answer was
            // lost, but then the actor is ended too.
            return answer.whenComplete((reply, _) -> {
                if (!(reply instanceof DirectoryReply.Found)) OwnProcessRequest.end(process);
            });
        }

        /** The end of an actor whose handle is released at once must not overtake its start. */
        private void holdUntil(CompletableFuture<DirectoryReply> answer) {
            actorHold.addUse();
            var _ = answer.whenComplete((reply, _) -> {
                if (reply instanceof DirectoryReply.NameTaken) actorHold.release(); // nobody gets this handle
                actorHold.endUse();
            });
        }

        /** The handle of an actor with a name, once the directory has accepted it. */
        <A> ActorHandle<A> started() {
            String namespace = ProjectNamespace.parse(spec.namespace()).name();
            if (spec.detached()
                    && runtime.isEmbedded()
                    && !namespace.equals(SERVING)
                    && !namespace.equals(ActorRoute.NAMESPACE)) {
                var isAlive = new AtomicBoolean(true);
                runtime.process().actors().callsTo(spec.id()).whenDead(() -> isAlive.set(false));
                runtime.stoppedWork().add("Detached actors", spec.name(), isAlive::get);
            }
            if (spec.detached()) runtime.files().leaveOnNodes(runtime.root()).ifPresent(runtime.beforeEnd()::add);
            return handle();
        }

        <A> ActorHandle<A> handle() {
            return new ActorRef<>(session, spec, CallSettings.DEFAULT, actorHold);
        }
    }
}
