package io.mobula.attach.server;

import io.mobula.access.Principal;
import io.mobula.control.client.ControlClient;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.ActorSpec;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.directory.DirectoryView;
import io.mobula.core.directory.GroupRecord;
import io.mobula.core.directory.ProjectNamespace;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.GroupId;
import io.mobula.core.id.ProcessId;
import io.mobula.credential.Role;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Passes the requests of one connection on to the directory, in their order, if they concern only projects in which the
 * sender is a runner. Confined to the connection's thread, which it never blocks.
 */
final class DirectoryRules {
    private static final String ACTION = "use this actor or group";
    private static final CompletionStage<Void> ALLOWED = CompletableFuture.completedFuture(null);

    private final Principal who;
    private final ControlClient control;

    /** Completes when all earlier requests were passed on or refused. */
    private CompletionStage<Void> earlier = ALLOWED;

    DirectoryRules(Principal who, ControlClient control) {
        this.who = who;
        this.control = control;
    }

    CompletionStage<DirectoryReply> ask(DirectoryRequest request) {
        if (who.isMember()) return control.ask(request);
        CompletionStage<CompletionStage<DirectoryReply>> passed =
                earlier.thenCompose(_ -> check(request)).thenApply(_ -> control.ask(request));
        earlier = passed.handle((_, _) -> null);
        return passed.thenCompose(reply -> reply);
    }

    private CompletionStage<Void> check(DirectoryRequest request) {
        return switch (request) {
            case DirectoryRequest.CreateActor(ActorSpec spec, var _) ->
                namespace(spec.namespace())
                        .thenCompose(_ -> job(spec.job()))
                        .thenCompose(_ -> spec.bundle().isEmpty()
                                ? ALLOWED
                                : group(spec.bundle().get().group()));
            case DirectoryRequest.FindActor find -> namespace(find.namespace());
            case DirectoryRequest.LookUpActor lookUp -> actor(lookUp.actor());
            case DirectoryRequest.FetchCreation fetch -> actor(fetch.actor());
            case DirectoryRequest.EndActor end -> actor(end.actor());
            case DirectoryRequest.ActorStarted started -> actor(started.actor());
            case DirectoryRequest.ActorEnded ended -> actor(ended.actor());
            case DirectoryRequest.SaveSnapshot save -> actor(save.actor());
            case DirectoryRequest.CreateGroup create -> job(create.spec().job());
            case DirectoryRequest.BundleReserved reserved ->
                group(reserved.bundle().group());
            case DirectoryRequest.RemoveGroup remove -> group(remove.group());
            case DirectoryRequest.BundleMoved _ -> throw who.denied("move a bundle", "the cluster's token");
        };
    }

    private CompletionStage<Void> namespace(String stored) {
        who.require(Role.RUNNER, ProjectNamespace.parse(stored).project(), ACTION);
        return ALLOWED;
    }

    private CompletionStage<Void> job(ProcessId driver) {
        return control.job(driver)
                .thenAccept(job -> who.require(Role.RUNNER, job.jobShare().project(), ACTION));
    }

    /** A request about an unknown actor or group changes nothing, and gets the directory's own answer. */
    private CompletionStage<Void> actor(ActorId id) {
        ActorRecord known = control.published().directory().actors().get(id);
        if (known != null) return namespace(known.spec().namespace());
        return control.ask(new DirectoryRequest.LookUpActor(id))
                .thenCompose(reply -> reply instanceof DirectoryReply.Found(ActorRecord actor)
                        ? namespace(actor.spec().namespace())
                        : ALLOWED);
    }

    private CompletionStage<Void> group(GroupId id) {
        DirectoryView near = control.published().directory();
        CompletionStage<DirectoryView> view =
                near.groups().containsKey(id) ? CompletableFuture.completedFuture(near) : control.wholeDirectory();
        return view.thenCompose(directory -> {
            GroupRecord group = directory.groups().get(id);
            return group == null || group.isRemoved()
                    ? ALLOWED
                    : job(group.spec().job());
        });
    }
}
