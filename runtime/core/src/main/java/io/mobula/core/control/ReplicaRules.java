package io.mobula.core.control;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides which nodes keep replicas of the control log.
 *
 * <p>A group always changes from one odd size to another in a single step. An even group needs one more replica for a majority, but survives no more failures.
 *
 * <p>Each method returns the new group. The result is empty if the current group is right or not enough is known.
 */
public final class ReplicaRules {
    private ReplicaRules() {}

    /** Replaces a replica that has reported itself with a new id or address, because its folder was emptied or it has moved. */
    public static Optional<List<Replica>> returned(List<Replica> group, Replica knocking) {
        if (group.contains(knocking)) return Optional.empty();
        var changed = new ArrayList<Replica>(group);
        changed.replaceAll(one -> isSamePlace(one, knocking) ? knocking : one);
        return changed.equals(group) ? Optional.empty() : Optional.of(changed);
    }

    /** The member that an earlier node with the same name has kept on another machine. */
    public static Optional<Replica> predecessor(List<Replica> group, Replica offered) {
        return group.stream()
                .filter(one -> !isSamePlace(one, offered)
                        && one.node().isPresent()
                        && one.node().equals(offered.node()))
                .findFirst();
    }

    /**
     * Replaces the replica of a node that has started on a new machine, with an empty folder at a new address.
     *
     * @param silent whether a member has stopped answering. One that answers stays: two machines then have the same name
     */
    public static Optional<List<Replica>> succeeded(List<Replica> group, Replica offered, Predicate<Replica> silent) {
        if (group.stream().anyMatch(one -> isSamePlace(one, offered))) return Optional.empty();
        return predecessor(group, offered)
                .filter(silent)
                .map(old -> group.stream()
                        .map(one -> one.equals(old) ? offered : one)
                        .toList());
    }

    /** Whether other members of the group have this replica at an address that it has left. */
    public static boolean hasMoved(List<Replica> group, Replica self) {
        return group.size() > 1
                && group.stream()
                        .anyMatch(one ->
                                one.id().equals(self.id()) && !one.address().equals(self.address()));
    }

    /** The group as this member uses it. The only member may move freely, because no other one has its earlier address. */
    public static List<Replica> atPresentAddress(List<Replica> group, Replica self) {
        return group.size() == 1 && group.getFirst().id().equals(self.id()) ? List.of(self) : group;
    }

    private static boolean isSamePlace(Replica one, Replica other) {
        return one.id().equals(other.id()) || one.contact().equals(other.contact());
    }

    /** The first group of a new cluster, once all its replicas have reported themselves. */
    public static Optional<List<Replica>> founded(
            List<Replica> group, Collection<String> keepers, Map<String, Replica> knocked) {
        return grown(group, Set.of(), keepers, knocked);
    }

    /**
     * Removes and adds replicas in one change.
     *
     * @param leaving contacts of members to remove
     * @param coming contacts of replicas to add; those that are members already stay
     * @param knocked the replicas that have reported themselves, by contact
     */
    public static Optional<List<Replica>> grown(
            List<Replica> group, Collection<String> leaving, Collection<String> coming, Map<String, Replica> knocked) {
        var changed = new ArrayList<Replica>();
        for (Replica one : group) if (!leaving.contains(one.contact())) changed.add(one);
        for (String contact : coming) {
            if (changed.stream().anyMatch(one -> one.contact().equals(contact))) continue;
            Replica replica = knocked.get(contact);
            if (replica == null) return Optional.empty();
            changed.add(replica);
        }
        return changed.equals(group) ? Optional.empty() : Optional.of(changed);
    }

    /** The reason why a group of this size is refused; empty if it is allowed. */
    public static Optional<String> objection(int size) {
        if (size < 1) return Optional.of("the log would have no replica left");
        if (size % 2 == 0)
            return Optional.of("that makes " + size + " replicas, an even number, which survives no more losses than "
                    + (size - 1));
        return Optional.empty();
    }
}
