package io.mobula.core.directory;

import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Opaque;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Updates actors and groups after the death of a process or the end of a job. */
final class DeathSteps {
    private DeathSteps() {}

    static void nodeDied(DirectoryUpdate update, ProcessId node, String why) {
        executorDied(update, node, why, _ -> false);
    }

    /**
     * @param node the node that died, or the executor that died while its node lives on
     * @param spares selects the actors that use up no restart
     */
    static void executorDied(DirectoryUpdate update, ProcessId node, String why, Predicate<ActorId> spares) {
        Set<Subject> affected = update.base().dependents().of(node);
        ended(update, affected, actor -> isOf(actor.owner(), node), group -> isOf(group.owner(), node), why);
        for (ActorRecord actor : update.actors(affected)) {
            Optional<ActorRecord> now = update.living(actor.id(), actor.epoch());
            if (now.isEmpty() || !isAt(now.get(), node)) continue;
            update.endLife(spares.test(actor.id()) ? now.get().spared() : now.get(), ActorEnd.NODE_DIED, why);
        }
        for (GroupRecord group : update.groups(affected)) {
            Optional<GroupRecord> now = update.livingGroup(group.id(), group.epoch());
            if (now.isEmpty()) continue;
            Reservation reservation = update.reservation(group.id());
            for (int i = 0; i < reservation.bundles().size(); i++) {
                if (reservation.node(i).filter(at -> isOf(at, node)).isEmpty()) continue;
                update.displace(now.get(), node, why);
                break;
            }
        }
    }

    /** Ends everything that the dead driver owned. The rest of its job ends too, unless a detached actor still needs it. */
    static void driverDied(DirectoryUpdate update, ProcessId driver, String why) {
        ended(
                update,
                update.base().dependents().of(driver),
                actor -> actor.owner().equals(driver),
                group -> group.owner().equals(driver),
                why);
        if (!update.linger(driver)) jobEnded(update, driver, why);
    }

    static void jobEnded(DirectoryUpdate update, ProcessId job, String why) {
        ended(
                update,
                update.base().dependents().of(job),
                actor -> actor.job().equals(job),
                group -> group.job().equals(job),
                why);
    }

    private static void ended(
            DirectoryUpdate update,
            Set<Subject> among,
            Predicate<ActorSpec> actors,
            Predicate<GroupSpec> groups,
            String why) {
        for (GroupRecord group : update.groups(among)) {
            if (groups.test(group.spec())
                    && update.base().detachedActorOf(group.spec()).isEmpty())
                update.livingGroup(group.id(), group.epoch())
                        .ifPresent(now -> GroupSteps.remove(update, now, new GroupRecord.Removed(why)));
        }
        for (ActorRecord actor : update.actors(among)) {
            if (actor.spec().detached() || !actors.test(actor.spec())) continue;
            update.living(actor.id(), actor.epoch())
                    .ifPresent(now -> update.endForGood(now, ActorEnd.OWNER_ENDED, why, Opaque.EMPTY));
        }
    }

    private static boolean isAt(ActorRecord actor, ProcessId node) {
        return actor.host().filter(at -> isOf(at, node)).isPresent();
    }

    /** Whether the process is this node or one of its executors, which die with it. */
    static boolean isOf(ProcessId process, ProcessId node) {
        return process.equals(node) || process.node().equals(node);
    }
}
