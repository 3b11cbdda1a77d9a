package io.mobula.process;

import io.mobula.core.actor.CallEvent;
import io.mobula.core.control.ControlEvent;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.ActorSpec;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.directory.GroupRecord;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Opaque;
import io.mobula.core.place.PlaceEvent;
import io.mobula.core.process.ProcessCore;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Sends requests to the directory of actors and groups, and passes on its changes. */
public final class DirectoryAccess {
    private static final long FIRST_PAUSE_NANOS = 100_000_000;
    private static final long LONGEST_PAUSE_NANOS = 5_000_000_000L;
    /**
     * The number of look-ups before an unknown actor counts as forgotten. A handle may arrive here before the log has
     * the actor's creation.
     */
    private static final int LOOKS = 20;

    private static final long LOOK_AGAIN_NANOS = 250_000_000;

    /** Far below the number of open requests at which further ones are refused. */
    private static final int MAX_STARTING = 2_048;

    private final DirectoryClient client;
    private final Timers timers;
    private final ActorRegistry actors;
    private final GroupRegistry groups;
    private final ProcessCore core;
    /** Actors created by this process, for which the directory has not answered yet. */
    private final Set<ActorId> starting = ConcurrentHashMap.newKeySet();

    DirectoryAccess(
            DirectoryClient client, Timers timers, ActorRegistry actors, GroupRegistry groups, ProcessCore core) {
        this.client = client;
        this.timers = timers;
        this.actors = actors;
        this.groups = groups;
        this.core = core;
    }

    /** Sends a request once; the client may repeat it for a limited time. */
    public CompletableFuture<DirectoryReply> ask(DirectoryRequest request) {
        return client.ask(request).toCompletableFuture();
    }

    /** Repeats a request until it is answered or this process closes. */
    public CompletableFuture<DirectoryReply> askForLong(DirectoryRequest request) {
        var answer = new CompletableFuture<DirectoryReply>();
        ask(request, answer, FIRST_PAUSE_NANOS);
        return answer;
    }

    private void ask(DirectoryRequest request, CompletableFuture<DirectoryReply> answer, long pauseNanos) {
        var _ = client.ask(request).whenComplete((reply, failure) -> {
            if (failure == null) {
                answer.complete(reply);
                return;
            }
            var _ = timers.after(pauseNanos, () -> ask(request, answer, Math.min(2 * pauseNanos, LONGEST_PAUSE_NANOS)));
        });
    }

    /** Whether so many new actors wait for the directory's answer that their creator should pause. */
    public boolean isBacklogged() {
        return starting.size() > MAX_STARTING;
    }

    /** Registers a new actor. Its calls may be made at once. */
    public CompletableFuture<DirectoryReply> create(DirectoryRequest.CreateActor request) {
        ActorSpec spec = request.spec();
        starting.add(spec.id());
        spec.handle().ifPresent(handle -> actors.standsFor(handle, spec.id()));
        return ask(request).whenComplete((reply, failure) -> {
            starting.remove(spec.id());
            if (failure != null) unanswered(spec, "the directory did not answer: " + failure.getMessage());
            else if (reply instanceof DirectoryReply.Found(ActorRecord actor)) learn(actor);
            else if (reply instanceof DirectoryReply.Refused(String why)) ended(spec, ActorEnd.CREATION_FAILED, why);
            else if (reply instanceof DirectoryReply.NameTaken) ended(spec, ActorEnd.UNREACHABLE, "its name was taken");
        });
    }

    /**
     * Ends an actor whose creation got no answer. The request may still arrive, and then the directory must not keep
     * the actor.
     */
    private void unanswered(ActorSpec spec, String why) {
        ended(spec, ActorEnd.UNREACHABLE, why);
        var _ = askForLong(new DirectoryRequest.EndActor(spec.id(), ActorEnd.UNREACHABLE, why));
    }

    /** Records that the actor was not and will not be created. */
    private void ended(ActorSpec spec, ActorEnd cause, String why) {
        learn(new ActorRecord(spec, Long.MAX_VALUE, 1, new ActorRecord.Dead(cause, why, Opaque.EMPTY)));
    }

    /** See {@link DirectoryClient#follow}. */
    public boolean follow(ProcessId process) {
        return client.follow(process);
    }

    /** Takes a record from an answer, and sees to it that later ones follow. */
    public void learn(ActorRecord actor) {
        if (!actor.isDead()) follow(actor.spec().job());
        learn(List.of(actor), () -> core.learned(actor));
    }

    /** The registry shows a death only when the core has it. So a call that is made after seeing the death fails. */
    private void learn(List<ActorRecord> records, Runnable tellCore) {
        for (ActorRecord actor : records) if (!actor.isDead()) actors.learn(actor);
        tellCore.run();
        for (ActorRecord actor : records) if (actor.isDead()) actors.learn(actor);
    }

    public void learn(GroupRecord group) {
        follow(group.spec().job());
        groups.learn(group);
        core.placer().accept(new PlaceEvent.GroupLearned(group));
    }

    /** Learns the actor's present state. */
    public void lookUp(ActorId actor) {
        lookUp(actor, LOOKS);
    }

    private void lookUp(ActorId actor, int left) {
        if (starting.contains(actor)) return; // the answer to its creation will tell its state
        var _ = askForLong(new DirectoryRequest.LookUpActor(actor)).thenAccept(reply -> {
            if (reply instanceof DirectoryReply.Found(ActorRecord found)) {
                learn(found);
            } else if (left == 0) {
                core.calls().accept(new CallEvent.Forgotten(actor));
            } else {
                var _ = timers.after(LOOK_AGAIN_NANOS, () -> lookUp(actor, left - 1));
            }
        });
    }

    /** Gives the changes to the registries and to the core. */
    void changed(ControlEvent.Directed event) {
        event.change().groups().forEach(groups::learn);
        learn(event.change().actors(), () -> core.handleControlEvent(event));
    }
}
