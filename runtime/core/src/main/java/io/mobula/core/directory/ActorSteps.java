package io.mobula.core.directory;

import io.mobula.core.directory.DirectoryReply.Done;
import io.mobula.core.directory.DirectoryReply.Found;
import io.mobula.core.directory.DirectoryReply.NameTaken;
import io.mobula.core.directory.DirectoryReply.NoSuchActor;
import io.mobula.core.directory.DirectoryReply.Outdated;
import io.mobula.core.directory.DirectoryReply.Refused;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Opaque;
import java.util.Optional;

/** Handles requests about single actors. */
final class ActorSteps {
    static final String NEW = "no node has been chosen yet";

    private ActorSteps() {}

    static DirectoryReply create(DirectoryUpdate update, DirectoryRequest.CreateActor create, ClusterInfo cluster) {
        ActorSpec spec = create.spec();
        Optional<ActorRecord> made = update.view().actor(spec.id());
        if (made.isPresent()) return new Found(made.get());
        var subject = new Subject.OfActor(spec.id());
        Optional<DirectoryReply> before = update.refusal(subject);
        if (before.isPresent()) return before.get();

        Optional<String> obstacle = obstacle(update, create, cluster);
        if (obstacle.isPresent()) return update.refuse(subject, new Refused(obstacle.get()));
        if (!spec.name().isEmpty()) {
            Optional<ActorId> other = update.named(new ActorName(spec.namespace(), spec.name()));
            if (other.isPresent())
                return update.refuse(
                        subject, new NameTaken(update.view().actor(other.get()).orElseThrow()));
        }
        return new Found(update.add(spec, create.creation(), NEW));
    }

    private static Optional<String> obstacle(
            DirectoryUpdate update, DirectoryRequest.CreateActor create, ClusterInfo cluster) {
        ActorSpec spec = create.spec();
        int bytes = create.creation().bytes().length;
        if (bytes > Directory.MAX_FACTORY_BYTES)
            return Optional.of("its factory takes " + bytes + " bytes with all that it captures, and at most "
                    + Directory.MAX_FACTORY_BYTES + " are allowed; put large values and capture their refs");
        if (spec.detached() && spec.name().isEmpty())
            return Optional.of("a detached actor needs a name: without one nobody could find it");
        Optional<String> orphaned = orphaned(update, spec.job(), spec.owner(), cluster);
        if (orphaned.isPresent() && !(spec.detached() && lives(update, spec.job(), cluster))) return orphaned;
        if (spec.bundle().isEmpty()) return Optional.empty();
        var bundle = spec.bundle().get();
        Optional<GroupRecord> group = update.view().group(bundle.group());
        if (group.isEmpty() || group.get().state() instanceof GroupRecord.Removed)
            return Optional.of(bundle.group() + " is not there any more");
        var bundles = group.get().spec().bundles();
        if (bundle.index() < 0 || bundle.index() >= bundles.size())
            return Optional.of(bundle.group() + " has no bundle " + bundle.index() + ", only " + bundles.size());
        if (!spec.demand().fitsIn(bundles.get(bundle.index())))
            return Optional.of(
                    "it takes " + spec.demand() + ", and " + bundle + " has only " + bundles.get(bundle.index()));
        return Optional.empty();
    }

    /** The reason why this process may not create anything for this job any more, if there is one. */
    static Optional<String> orphaned(DirectoryUpdate update, ProcessId job, ProcessId owner, ClusterInfo cluster) {
        if (!lives(update, job, cluster)) return Optional.of("its job, that of " + job + ", has ended");
        return lives(update, owner, cluster) ? Optional.empty() : Optional.of(owner + ", which asked for it, is dead");
    }

    private static boolean lives(DirectoryUpdate update, ProcessId process, ClusterInfo cluster) {
        return cluster.lives(process) || update.lingers(process);
    }

    static DirectoryReply end(DirectoryUpdate update, DirectoryRequest.EndActor end) {
        Optional<ActorRecord> actor = update.view().actor(end.actor());
        if (actor.isEmpty()) {
            // The request to create the actor may arrive later and is then refused.
            update.refuse(
                    new Subject.OfActor(end.actor()),
                    new Refused("it was ended before it was created: " + end.detail()));
            return new NoSuchActor();
        }
        if (!actor.get().isDead()) update.endForGood(actor.get(), end.cause(), end.detail(), Opaque.EMPTY);
        return new Done();
    }

    static DirectoryReply started(DirectoryUpdate update, DirectoryRequest.ActorStarted started) {
        Optional<ActorRecord> actor = update.view().actor(started.actor());
        if (actor.isEmpty()) return new NoSuchActor();
        if (actor.get().epoch() != started.epoch()) return new Outdated();
        return switch (actor.get().state()) {
            case ActorRecord.Placed(ProcessId at) -> {
                update.alive(actor.get(), at);
                yield new Done();
            }
            case ActorRecord.Alive _ -> new Done();
            case ActorRecord.Waiting _, ActorRecord.Dead _ -> new Outdated();
        };
    }

    /** Handles the end of a life. Ignores reports about earlier lives. */
    static DirectoryReply ended(DirectoryUpdate update, DirectoryRequest.ActorEnded ended) {
        Optional<ActorRecord> actor = update.living(ended.actor(), ended.epoch());
        if (actor.isEmpty() || actor.get().state() instanceof ActorRecord.Waiting) return new Done();
        switch (ended.cause()) {
            case MOVED -> update.endLife(actor.get().spared(), ActorEnd.NODE_DIED, ended.detail());
            case NODE_DIED -> update.endLife(actor.get(), ended.cause(), ended.detail());
            case KILLED,
                    STOPPED,
                    UNREACHABLE,
                    CREATION_FAILED,
                    OWNER_ENDED,
                    GROUP_REMOVED,
                    INFEASIBLE,
                    OVER_QUOTA,
                    FORGOTTEN -> update.endForGood(actor.get(), ended.cause(), ended.detail(), ended.failure());
        }
        return new Done();
    }

    static DirectoryReply save(DirectoryUpdate update, DirectoryRequest.SaveSnapshot save, ClusterInfo cluster) {
        int bytes = save.state().inlineBytes();
        if (bytes > cluster.maxInlineSnapshotBytes())
            return new Refused("the snapshot takes " + bytes + " bytes, and at most " + cluster.maxInlineSnapshotBytes()
                    + " are allowed");
        if (update.living(save.actor(), save.epoch()).isEmpty()) return new Outdated();
        if (save.number() > update.creation(save.actor()).snapshotNumber())
            update.saved(save.actor(), save.number(), save.state());
        return new Done();
    }
}
