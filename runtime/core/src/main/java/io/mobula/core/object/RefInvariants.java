package io.mobula.core.object;

import io.mobula.core.InvariantViolation;
import io.mobula.core.id.RefKey;
import io.mobula.core.object.HeldRef.Registration;
import io.mobula.core.object.IncomingMessage.Stage;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.function.Supplier;

/** Checks the numbered invariants of the package by counting everything again. */
final class RefInvariants {
    private final RefTable table;
    private final OpenMessages messages;
    private final Map<RefKey, EnumMap<Hold, Integer>> counted = new HashMap<>();

    RefInvariants(RefTable table, OpenMessages messages) {
        this.table = table;
        this.messages = messages;
    }

    void check() {
        require(table.quiet(), "REF-1", () -> "a changed entry was not reviewed");
        count();
        table.owned.values().forEach(this::checkOwned);
        table.held.values().forEach(this::checkHeld);
        table.deadOwnerRefs.values().forEach(this::checkDeadOwnerRef);
        checkOrigins();
        checkNumbers();
        checkDeaths();
        for (RefKey left : counted.keySet()) {
            require(
                    table.isDead(left) || table.owned.containsKey(left) || table.held.containsKey(left),
                    "REF-1",
                    () -> left + " is in a message, but in no table");
        }
    }

    private void count() {
        for (var refs : messages.outgoing.values()) count(refs, Hold.PIN);
        for (IncomingMessage message : messages.incoming.values()) {
            count(message.refs, message.brought);
            count(message.adopted, Hold.ORPHAN);
        }
        for (OwnedRef own : table.owned.values()) count(own.inside, Hold.CONTAINED);
        for (HeldRef held : table.held.values()) count(held.inside(), Hold.COVER);
    }

    private void count(Collection<RefKey> refs, Hold hold) {
        for (RefKey ref : refs)
            counted.computeIfAbsent(ref, _ -> new EnumMap<>(Hold.class)).merge(hold, 1, Integer::sum);
    }

    private void checkCounts(RefEntry ref) {
        EnumMap<Hold, Integer> found = counted.get(ref.key);
        for (Hold hold : Hold.values()) {
            if (hold == Hold.LOCAL) continue;
            int expected = found == null ? 0 : found.getOrDefault(hold, 0);
            String id = hold == Hold.CONTAINED ? "REF-5" : "REF-1";
            require(
                    ref.count(hold) == expected,
                    id,
                    () -> ref.key + " counts " + ref.count(hold) + " " + hold + ", there are " + expected);
        }
        require(!ref.gone, "REF-4", () -> ref.key + " was removed, but is in the table");
    }

    private void checkOwned(OwnedRef own) {
        checkCounts(own);
        int holders = countHolders(own);
        require(
                holders == own.borrowers(),
                "REF-3",
                () -> own.key + " counts " + own.borrowers() + " borrowers, there are " + holders);
        require(own.needed(), "REF-4", () -> own.key + " is not needed, but was not freed");
        require(
                own.outcome.isEmpty() || (own.resolvers.isEmpty() && own.tokens.isEmpty()),
                "REF-5",
                () -> own.key + " has an outcome, but requests for it are waiting");
        require(
                own.outcome.isEmpty() || own.search.isEmpty(),
                "REF-12",
                () -> own.key + " has its value, but searches for it");
        require(
                own.resolvers.stream().noneMatch(table.deaths::isDead)
                        && own.copies().keySet().stream().noneMatch(table.deaths::isDead),
                "REF-6",
                () -> own.key + " still lists a dead process: " + own.resolvers + ", "
                        + own.copies().keySet());
        require(
                own.holderReports().keySet().stream().noneMatch(table.deaths::isSettled),
                "REF-8",
                () -> own.key + " is still borrowed by a dead process: "
                        + own.holderReports().keySet());
    }

    private static int countHolders(OwnedRef own) {
        int holders = 0;
        for (OwnedRef.HolderReport standing : own.holderReports().values()) if (standing.held()) holders++;
        return holders;
    }

    private void checkHeld(HeldRef ref) {
        checkCounts(ref);
        require(
                !table.isDead(ref.key) && !table.isOwn(ref.key),
                "REF-6",
                () -> ref.key + " has a dead owner or belongs to this process");
        boolean alone = !ref.covered() || ref.count(Hold.ORPHAN) > 0;
        require(
                !ref.ownHeld() || !alone || ref.registration != Registration.NONE,
                "REF-2",
                () -> ref.key + " is held, but neither covered nor registered");
        require(
                ref.registration == Registration.SENT || ref.waiters().isEmpty(),
                "REF-2",
                () -> "entries wait for the registration of " + ref.key + ", which is " + ref.registration);
        if (!ref.ownHeld() && ref.registration != Registration.SENT) {
            boolean givenBack = (ref.covered() && ref.registration != Registration.HELD) || waitsForInside(ref);
            require(givenBack, "REF-4", () -> ref.key + " has no own hold, but is not being returned");
        }
    }

    private void checkDeadOwnerRef(DeadOwnerRef ref) {
        require(table.isDead(ref.key), "REF-11", () -> ref.key + " has a living owner");
        require(ref.ownHeld(), "REF-11", () -> ref.key + " is not held, but was not removed");
        OwnedRef value = table.owned.get(ref.origin);
        require(
                !ref.waits || (ref.undecided() && value != null && value.outcome.isEmpty()),
                "REF-11",
                () -> ref.key + " waits for " + ref.origin + ", which is not being computed again");
        require(
                ref.tokens.isEmpty() || ref.waits,
                "REF-11",
                () -> "requests wait for " + ref.key + ", but nothing will replace it");
        require(
                ref.replacement == null
                        || table.usable(ref.replacement)
                        || table.deadOwnerRefs.containsKey(ref.replacement),
                "REF-11",
                () -> ref.replacement + " replaces " + ref.key + ", but was removed");
    }

    /** Checks that the refs of other owners are counted correctly for each value that contained them. */
    private void checkOrigins() {
        var found = new HashMap<RefKey, Integer>();
        for (HeldRef ref : table.held.values()) if (ref.origin != null) found.merge(ref.origin, 1, Integer::sum);
        for (DeadOwnerRef ref : table.deadOwnerRefs.values()) found.merge(ref.origin, 1, Integer::sum);
        require(
                found.equals(table.origins.counts()),
                "REF-11",
                () -> "refs came in these values: " + found + ", but these were counted: " + table.origins.counts());
    }

    private boolean waitsForInside(HeldRef value) {
        return table.held.values().stream().anyMatch(ref -> ref.waiters().contains(value));
    }

    private void checkNumbers() {
        var waiting = new HashSet<Long>();
        for (HeldRef ref : table.held.values()) {
            require(
                    ref.number <= table.numbers.last(),
                    "REF-3",
                    () -> ref.key + " has number " + ref.number + " after " + table.numbers.last());
            if (ref.registration == Registration.SENT) waiting.add(ref.number);
        }
        require(
                waiting.equals(table.numbers.inFlight()),
                "REF-3",
                () -> "unacknowledged Borrows are " + table.numbers.inFlight() + ", but refs wait for " + waiting);
    }

    private void checkDeaths() {
        for (IncomingMessage message : messages.incoming.values()) {
            require(message.stage != Stage.CLOSED, "REF-2", () -> message.key + " is closed, but listed as open");
            require(
                    message.orphan() == table.deaths.isDead(message.key.peer()),
                    "REF-6",
                    () -> message.key + " is " + message.brought);
        }
        require(!table.deaths.mayConfirm(table.numbers), "REF-7", () -> "a death could be confirmed, but was not");
        for (MessageKey key : messages.outgoing.keySet()) {
            require(
                    !table.deaths.isSettled(key.peer()),
                    "REF-8",
                    () -> key + " is still open, although the death of its receiver is settled");
        }
    }

    /** Creates the message only on failure, because a simulation checks thousands of conditions in each step. */
    private static void require(boolean holds, String id, Supplier<String> story) {
        if (!holds) throw new InvariantViolation(id, story.get());
    }
}
