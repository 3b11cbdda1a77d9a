package io.mobula.core.object;

import io.mobula.core.id.CopyKey;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.Message.CopyAsked;
import io.mobula.core.message.Outcome;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds another copy when the bytes of an own value are missing (REF-12). A process that was told their location may have fetched them. One process is asked after the other, because a process
 * that has a copy must then keep it.
 */
final class CopyRecovery {
    /** Maximum number of processes to ask for one value. If these have no copy, others probably have none either. */
    static final int MOST_ASKED = 8;

    /** The search for one value. */
    static final class Search {
        final Outcome.Stored missing;
        final ArrayDeque<ProcessId> left = new ArrayDeque<>();

        @Nullable
        ProcessId asked;

        Search(Outcome.Stored missing) {
            this.missing = missing;
        }
    }

    private final RefTable table;
    private final Ownership ownership;
    private final Replicas replicas;

    /** Living processes that this one cannot reach. They are asked last. */
    private final Set<ProcessId> outOfReach = new HashSet<>();

    CopyRecovery(RefTable table, Ownership ownership, Replicas replicas) {
        this.table = table;
        this.ownership = ownership;
        this.replicas = replicas;
    }

    /** Handles a death. Copies on the dead process are lost at once; its borrows remain until the death is settled. */
    void died(ProcessId dead, RefEffects out) {
        outOfReach.remove(dead);
        for (OwnedRef own : List.copyOf(table.owned.values())) {
            own.died(dead);
            if (isAt(own, dead)) begin(own, false, out);
            else if (own.search.isPresent() && dead.equals(own.search.get().asked)) askNext(own, out);
        }
    }

    /** Asks other processes first where a search waits for this peer. */
    void outOfReach(ProcessId peer, RefEffects out) {
        outOfReach.add(peer);
        for (OwnedRef own : List.copyOf(table.owned.values())) {
            Search search = own.search.orElse(null);
            if (search == null || !peer.equals(search.asked) || outOfReach.containsAll(search.left)) continue;
            search.left.add(peer);
            askNext(own, out);
        }
    }

    void reached(ProcessId peer) {
        outOfReach.remove(peer);
    }

    /** Called when an own value is known. The process that stores it may have died meanwhile; then the search starts. */
    void known(RefKey ref, RefEffects out) {
        OwnedRef own = table.owned.get(ref);
        if (own == null || own.outcome.isEmpty()) return;
        if (!(own.outcome.get() instanceof Outcome.Stored stored) || !table.deaths.isDead(stored.at())) return;
        own.died(stored.at());
        begin(own, false, out);
    }

    private static boolean isAt(OwnedRef own, ProcessId place) {
        return own.outcome.isPresent()
                && own.outcome.get() instanceof Outcome.Stored stored
                && stored.at().equals(place);
    }

    /** Handles a report that bytes could not be read. The report may be wrong, so the process that should have them is asked first. */
    void missed(CopyKey copy, ProcessId at, RefEffects out) {
        OwnedRef own = table.owned.get(copy.ref());
        if (own == null || own.outcome.isEmpty()) return;
        if (own.outcome.get() instanceof Outcome.Stored stored
                && stored.copy().equals(copy)
                && stored.at().equals(at)) begin(own, true, out);
    }

    private void begin(OwnedRef own, boolean doubted, RefEffects out) {
        var search = new Search((Outcome.Stored) own.outcome.orElseThrow());
        own.outcome = Optional.empty();
        own.search = Optional.of(search);
        ProcessId at = search.missing.at();
        if (doubted) search.left.add(at);
        for (ProcessId keeper : replicas.keepersOf(own.key)) if (!keeper.equals(at)) search.left.add(keeper);
        if (!at.equals(table.self) && !search.left.contains(table.self)) search.left.add(table.self);
        for (Map.Entry<ProcessId, SortedSet<CopyKey>> copies : own.copies().entrySet()) {
            ProcessId process = copies.getKey();
            boolean told = copies.getValue().contains(search.missing.copy());
            if (told && !search.left.contains(process) && !process.equals(at) && search.left.size() < MOST_ASKED)
                search.left.add(process);
        }
        askNext(own, out);
    }

    private void askNext(OwnedRef own, RefEffects out) {
        Search search = own.search.orElseThrow();
        search.left.removeIf(table.deaths::isDead);
        search.asked = search.left.stream()
                .filter(process -> !outOfReach.contains(process))
                .findFirst()
                .orElse(search.left.peek());
        search.left.remove(search.asked);
        if (search.asked == null) {
            own.search = Optional.empty();
            out.lost(own.key, Optional.of(search.missing.at()));
        } else if (search.asked.equals(table.self)) {
            out.shell().askStore(table.self, search.missing.copy());
        } else {
            out.send(search.asked, new CopyAsked(search.missing.copy()));
        }
    }

    /** Handles the answer of a process. Returns true if its copy is the value from now on. */
    boolean copyReported(ProcessId by, CopyKey copy, boolean here, RefEffects out) {
        OwnedRef own = table.owned.get(copy.ref());
        if (own == null || own.search.isEmpty()) return false;
        Search search = own.search.get();
        if (!search.missing.copy().equals(copy) || !by.equals(search.asked)) return false;
        if (!here) {
            askNext(own, out);
            return false;
        }
        own.search = Optional.empty();
        Outcome.Stored missing = search.missing;
        var found = new Outcome.Stored(copy, by, missing.sizeBytes(), missing.inside());
        if (!by.equals(missing.at())) out.shell().renewed(own.key, found);
        ownership.known(own, found, out); // the refs in the value are held already
        return true;
    }
}
