package io.mobula.workflow.folder;

import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Says why a journal may not prune a store. A prune sees only the needs of its own journal, so no other one may use the
 * store.
 */
sealed interface PruneRefusal {
    /** A journal to retire has no mark in the store. */
    record UnknownRetired(String journal) implements PruneRefusal {}

    record RetiresItself() implements PruneRefusal {}

    /** @param journal the first by name, if there are several */
    record OtherUser(String journal) implements PruneRefusal {}

    /** The store has no mark of this journal, so it is probably the wrong store. */
    record NeverUsed() implements PruneRefusal {}

    /**
     * The facts that decide.
     *
     * @param marked the journals that have left a mark in the store
     * @param own the journal that prunes; empty if it has never left a mark in any store
     * @param retired the journals whose needs do not count
     */
    record Users(Set<String> marked, Optional<String> own, Set<String> retired) {}

    /** Empty if the prune may go on. Pure. */
    static Optional<PruneRefusal> of(Users users) {
        var others = new TreeSet<>(users.marked());
        for (String id : users.retired()) if (!others.remove(id)) return Optional.of(new UnknownRetired(id));
        if (users.own().filter(users.retired()::contains).isPresent()) return Optional.of(new RetiresItself());
        boolean isUser = users.own().map(others::remove).orElse(false);
        if (!others.isEmpty()) return Optional.of(new OtherUser(others.first()));
        return isUser || !users.retired().isEmpty() ? Optional.empty() : Optional.of(new NeverUsed());
    }
}
