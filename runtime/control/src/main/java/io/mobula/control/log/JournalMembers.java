package io.mobula.control.log;

import io.mobula.core.control.Replica;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Decides the next step that creates the journal's Raft group or changes its members, from the replicas' reports. */
final class JournalMembers {
    private JournalMembers() {}

    /** The state of the journal, as one replica of the control log reports it. */
    sealed interface Report {}

    record Silent() implements Report {}

    record Absent() implements Report {}

    /**
     * The replica has the journal's group.
     *
     * @param members empty if the replica waits to be added; during a change, the old and the new members
     * @param leads whether it leads, and no change of the members is under way
     */
    record Present(Set<Replica> members, boolean hasEntries, boolean leads) implements Report {}

    sealed interface Step {}

    record NoJournal() implements Step {}

    /** The journal has a leader and the wanted members. */
    record Settled() implements Step {}

    record Wait(String reason) implements Step {}

    /** Opens the group on these replicas, or opens it again. They keep their files. */
    record Open(List<Replica> replicas, Set<Replica> members) implements Step {}

    record Change(Replica leader, Set<Replica> from, Set<Replica> to) implements Step {}

    /**
     * The members that the journal should have, and whether it should exist.
     *
     * @param control the members of the control log
     * @param wanted the members that the journal should have
     * @param create whether a missing journal should be created
     */
    record Goal(Set<Replica> control, Set<Replica> wanted, boolean create) {}

    /** @param reports by the id of the replica */
    static Step next(Goal goal, Map<String, Report> reports) {
        for (Map.Entry<String, Report> one : reports.entrySet())
            if (one.getValue() instanceof Present present && present.leads())
                for (Replica member : present.members())
                    if (member.id().equals(one.getKey()))
                        return withLeader(member, present.members(), goal.wanted(), reports);
        return withoutLeader(goal, reports);
    }

    private static Step withLeader(
            Replica leader, Set<Replica> members, Set<Replica> wanted, Map<String, Report> reports) {
        // A member without its folder has forgotten its votes and entries. It leaves, and is then added like a new one.
        var intact = new HashSet<>(select(members, reports, report -> !(report instanceof Absent)));
        // A member also leaves before its successor at the same address joins, which would get everything twice.
        intact.removeIf(member -> wanted.stream()
                .anyMatch(one ->
                        one.address().equals(member.address()) && !one.id().equals(member.id())));
        if (!intact.equals(members)) return new Change(leader, members, intact);
        if (members.equals(wanted)) return new Settled();
        var joining = new HashSet<>(wanted);
        joining.removeAll(members);
        List<Replica> silent = select(joining, reports, Silent.class::isInstance);
        if (!silent.isEmpty()) return new Wait("the journal waits for " + contacts(silent));
        List<Replica> absent = select(joining, reports, Absent.class::isInstance);
        return absent.isEmpty() ? new Change(leader, members, wanted) : new Open(absent, Set.of());
    }

    private static Step withoutLeader(Goal goal, Map<String, Report> reports) {
        Set<Replica> control = goal.control();
        List<Present> present = reports.values().stream()
                .filter(Present.class::isInstance)
                .map(Present.class::cast)
                .toList();
        List<Replica> absent = select(control, reports, Absent.class::isInstance);
        if (present.isEmpty() && !goal.create() && absent.size() > control.size() / 2) return new NoJournal();

        // A founder that was restarted before its first entry has forgotten the members, and does not vote.
        var toOpen = new ArrayList<>(select(
                control,
                reports,
                report -> report instanceof Present one && one.members().isEmpty()));
        List<Present> begun = present.stream().filter(Present::hasEntries).toList();
        List<Replica> silent = select(control, reports, Silent.class::isInstance);
        if (begun.isEmpty()) {
            if (!silent.isEmpty())
                return new Wait("all control nodes must be up to create the journal, but there is no answer from "
                        + contacts(silent));
            toOpen.addAll(absent);
        }
        // A restored journal has a snapshot but no members, and begins on a single replica.
        boolean restored = control.size() == 1 && present.size() == 1;
        if (!toOpen.isEmpty()
                && (restored || begun.stream().allMatch(one -> one.members().equals(control))))
            return new Open(toOpen, control);
        return new Wait("the journal has no leader or is changing its members"
                + (silent.isEmpty() ? "" : ", there is no answer from " + contacts(silent))
                + (absent.isEmpty() ? "" : ", its folder is missing on " + contacts(absent)));
    }

    private static List<Replica> select(Set<Replica> replicas, Map<String, Report> reports, Predicate<Report> which) {
        return replicas.stream()
                .filter(replica -> which.test(reports.getOrDefault(replica.id(), new Silent())))
                .sorted(Comparator.comparing(Replica::id))
                .toList();
    }

    private static String contacts(List<Replica> replicas) {
        return replicas.stream().map(Replica::contact).collect(Collectors.joining(" and "));
    }
}
