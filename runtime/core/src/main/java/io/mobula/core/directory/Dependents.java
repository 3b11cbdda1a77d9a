package io.mobula.core.directory;

import io.mobula.core.id.ActorId;
import io.mobula.core.id.GroupId;
import io.mobula.core.id.ProcessId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The living actors and groups that the end of a process or of a group affects, so that an end costs nothing for the others.
 *
 * @param ofProcess those that have the process as their job, owner or host. A node also has those of its executors
 * @param ofGroup the actors in the group's bundles
 */
public record Dependents(
        TreePMap<ProcessId, TreePSet<Subject>> ofProcess, TreePMap<GroupId, TreePSet<Subject>> ofGroup) {
    static final Dependents NONE = new Dependents(TreePMap.empty(), TreePMap.empty());

    /** The processes and the group that one actor or group depends on. */
    record Needs(Set<ProcessId> processes, Set<GroupId> groups) {
        static final Needs NOTHING = new Needs(Set.of(), Set.of());

        /** Nothing for a subject that has ended or is unknown. */
        static Needs of(Subject subject, DirectoryView view, Map<GroupId, Reservation> reservations) {
            return switch (subject) {
                case Subject.OfActor(ActorId id) ->
                    view.actor(id)
                            .filter(actor -> !actor.isDead())
                            .map(Needs::of)
                            .orElse(NOTHING);
                case Subject.OfGroup(GroupId id) ->
                    reservations.containsKey(id) ? of(view.groups().get(id).spec(), reservations.get(id)) : NOTHING;
            };
        }

        private static Needs of(ActorRecord actor) {
            ActorSpec spec = actor.spec();
            var processes = new ArrayList<>(List.of(spec.job(), spec.owner()));
            actor.host().ifPresent(processes::add);
            return new Needs(
                    withNodes(processes),
                    spec.bundle().map(bundle -> Set.of(bundle.group())).orElse(Set.of()));
        }

        private static Needs of(GroupSpec spec, Reservation reservation) {
            var processes = new ArrayList<>(List.of(spec.job(), spec.owner()));
            for (int i = 0; i < reservation.bundles().size(); i++)
                reservation.node(i).ifPresent(processes::add);
            return new Needs(withNodes(processes), Set.of());
        }

        private static Set<ProcessId> withNodes(List<ProcessId> processes) {
            var all = new TreeSet<>(processes);
            for (ProcessId process : processes) all.add(process.node());
            return all;
        }
    }

    /** The index of all living actors and groups. */
    static Dependents of(DirectoryView view, Map<GroupId, Reservation> reservations) {
        Dependents all = NONE;
        for (Subject subject : view.byVersion().values())
            all = all.changed(subject, Needs.NOTHING, Needs.of(subject, view, reservations));
        return all;
    }

    Set<Subject> of(ProcessId process) {
        return ofProcess.getOrDefault(process, TreePSet.empty());
    }

    Set<Subject> of(GroupId group) {
        return ofGroup.getOrDefault(group, TreePSet.empty());
    }

    Dependents changed(Subject subject, Needs before, Needs after) {
        return new Dependents(
                moved(ofProcess, subject, before.processes(), after.processes()),
                moved(ofGroup, subject, before.groups(), after.groups()));
    }

    private static <K> TreePMap<K, TreePSet<Subject>> moved(
            TreePMap<K, TreePSet<Subject>> index, Subject subject, Set<K> before, Set<K> after) {
        TreePMap<K, TreePSet<Subject>> now = index;
        for (K key : before) {
            if (after.contains(key)) continue;
            TreePSet<Subject> rest = now.get(key).minus(subject);
            now = rest.isEmpty() ? now.minus(key) : now.plus(key, rest);
        }
        for (K key : after)
            if (!before.contains(key))
                now = now.plus(key, now.getOrDefault(key, TreePSet.empty()).plus(subject));
        return now;
    }
}
