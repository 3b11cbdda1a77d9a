package io.mobula.core.object;

import io.mobula.core.id.CopyKey;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** An own ref that other processes may know, or that needs an entry in the table for another reason. */
final class OwnedRef extends RefEntry {
    /**
     * The latest message of a process about its hold (REF-3).
     *
     * @param number number of the Borrow or Release; kept after a release, so that a late older Borrow has no effect
     * @param held true after a Borrow, false after a Release
     */
    record HolderReport(long number, boolean held) {}

    // Allocated only when needed, because most refs have none.
    private Map<ProcessId, HolderReport> holderReports = Map.of();
    private Map<ProcessId, SortedSet<CopyKey>> copies = Map.of();
    private int borrowers;

    Optional<Outcome> outcome = Optional.empty();
    /** The search for another copy after the value's bytes were lost. There is no outcome meanwhile. */
    Optional<CopyRecovery.Search> search = Optional.empty();
    /** The old value, while its task runs again to replace a dead ref in it (REF-11). There is no outcome meanwhile. */
    Optional<Outcome> oldValue = Optional.empty();
    /** True if the lineage has to be told when the ref is freed: the value {@linkplain Outcome#dependsOnOtherProcesses depended on other processes}, or it was freed before and is needed again. */
    boolean remembered;
    /** Refs in all values that this ref has had. Each has a {@link Hold#CONTAINED} hold. */
    final List<RefKey> inside = new ArrayList<>(0);
    /** Processes that wait for the outcome. Empty once there is one. */
    final List<ProcessId> resolvers = new ArrayList<>(0);
    /** Local requests for the outcome. Empty once there is one. */
    final List<Long> tokens = new ArrayList<>(0);

    OwnedRef(RefKey key) {
        super(key);
    }

    void recordReport(ProcessId process, HolderReport report) {
        HolderReport before = holderReports.get(process);
        if (before != null && report.number() <= before.number()) return;
        if (holderReports.isEmpty()) holderReports = new TreeMap<>();
        holderReports.put(process, report);
        if (before != null && before.held()) borrowers--;
        if (report.held()) borrowers++;
    }

    void settle(HandledDeaths deaths) {
        if (holderReports.isEmpty()) return;
        holderReports.entrySet().removeIf(standing -> {
            boolean settled = deaths.isSettled(standing.getKey());
            if (settled && standing.getValue().held()) borrowers--;
            return settled;
        });
    }

    void copyAt(ProcessId process, Outcome outcome) {
        if (outcome instanceof Outcome.Stored stored) {
            if (copies.isEmpty()) copies = new TreeMap<>();
            copies.computeIfAbsent(process, _ -> new TreeSet<>()).add(stored.copy());
        }
    }

    /** Copies that may exist, by process: at the process that made the value, and wherever its location was sent. */
    Map<ProcessId, SortedSet<CopyKey>> copies() {
        return copies;
    }

    void died(ProcessId process) {
        resolvers.remove(process);
        if (!copies.isEmpty()) copies.remove(process);
    }

    boolean needed() {
        return borrowers > 0 || covered() || ownHeld();
    }

    Map<ProcessId, HolderReport> holderReports() {
        return holderReports;
    }

    int borrowers() {
        return borrowers;
    }
}
