package io.mobula.core.directory;

import io.mobula.core.directory.DirectoryReply.Done;
import io.mobula.core.directory.DirectoryReply.FoundGroup;
import io.mobula.core.directory.DirectoryReply.Outdated;
import io.mobula.core.directory.DirectoryReply.Refused;
import io.mobula.core.id.BundleId;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Amounts;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Opaque;
import java.util.Optional;

/** Handles requests about single placement groups. */
final class GroupSteps {
    private GroupSteps() {}

    static DirectoryReply create(DirectoryUpdate update, GroupSpec spec, ClusterInfo cluster) {
        Optional<GroupRecord> made = update.view().group(spec.id());
        if (made.isPresent()) return new FoundGroup(made.get());
        var subject = new Subject.OfGroup(spec.id());
        Optional<DirectoryReply> before = update.refusal(subject);
        if (before.isPresent()) return before.get();
        if (spec.bundles().size() > Directory.MAX_BUNDLES)
            return update.refuse(
                    subject,
                    new Refused("it has " + spec.bundles().size() + " bundles, and at most " + Directory.MAX_BUNDLES
                            + " are allowed"));
        for (Demand.Amount all : Amounts.sum(spec.bundles()).amounts())
            if (all.units() == Amounts.BEYOND_COUNT)
                return update.refuse(
                        subject,
                        new Refused("its " + spec.bundles().size() + " bundles take more " + all.resource()
                                + " together than can be counted"));
        Optional<String> orphaned = ActorSteps.orphaned(update, spec.job(), spec.owner(), cluster);
        if (orphaned.isPresent()) return update.refuse(subject, new Refused(orphaned.get()));
        return new FoundGroup(update.add(spec, GroupRecord.UNDECIDED));
    }

    static DirectoryReply reserved(DirectoryUpdate update, DirectoryRequest.BundleReserved reserved) {
        BundleId bundle = reserved.bundle();
        Optional<GroupRecord> group = update.livingGroup(bundle.group(), reserved.epoch());
        if (group.isEmpty()) return new Outdated();
        return switch (group.get().state()) {
            case GroupRecord.Placed placed -> {
                if (bundle.index() < 0 || bundle.index() >= placed.nodes().size())
                    yield new Refused(bundle.group() + " has no bundle " + bundle.index());
                update.reserved(group.get(), bundle.index(), placed.nodes());
                yield new Done();
            }
            case GroupRecord.Ready _ -> new Done();
            case GroupRecord.Waiting _, GroupRecord.Removed _ -> new Outdated();
        };
    }

    static DirectoryReply moved(DirectoryUpdate update, DirectoryRequest.BundleMoved moved, ClusterInfo cluster) {
        BundleId bundle = moved.bundle();
        Optional<GroupRecord> group = update.livingGroup(bundle.group(), moved.epoch());
        if (group.isEmpty() || !(group.get().state() instanceof GroupRecord.Placed placed)) return new Outdated();
        if (bundle.index() < 0 || bundle.index() >= placed.nodes().size())
            return new Refused(bundle.group() + " has no bundle " + bundle.index());
        boolean there =
                placed.nodes().get(bundle.index()).node().equals(moved.to().node());
        if (!there || cluster.node(moved.to()).isEmpty()) return new Outdated();
        update.move(group.get(), bundle.index(), moved.to(), placed.nodes());
        return new Done();
    }

    static DirectoryReply remove(DirectoryUpdate update, DirectoryRequest.RemoveGroup remove) {
        Optional<GroupRecord> group = update.view().group(remove.group());
        if (group.isEmpty()) {
            update.refuse(
                    new Subject.OfGroup(remove.group()),
                    new Refused("it was removed before it was created: " + remove.why()));
        } else if (!(group.get().state() instanceof GroupRecord.Removed)) {
            giveUp(update, group.get(), ActorEnd.CREATION_FAILED, remove.why());
        }
        return new Done();
    }

    /** Removes the group. If it is the process of a detached actor, that actor ends with this cause, because its user knows nothing of the group. */
    static void giveUp(DirectoryUpdate update, GroupRecord group, ActorEnd cause, String why) {
        update.base()
                .detachedActorOf(group.spec())
                .ifPresent(actor -> update.endForGood(actor, cause, why, Opaque.EMPTY));
        remove(update, group, new GroupRecord.Removed(why, cause == ActorEnd.OVER_QUOTA));
    }

    /** Removes the group. Its actors end first, because they use resources of its bundles. */
    static void remove(DirectoryUpdate update, GroupRecord group, GroupRecord.Removed end) {
        for (ActorRecord actor : update.actors(update.base().dependents().of(group.id()))) {
            // Look the actor up again, because the end of another one may have ended it.
            update.living(actor.id(), actor.epoch())
                    .ifPresent(now -> update.endForGood(
                            now, ActorEnd.GROUP_REMOVED, group.id() + " was removed: " + end.why(), Opaque.EMPTY));
        }
        if (update.livingGroup(group.id(), group.epoch()).isPresent()) update.remove(group, end);
    }
}
