package io.mobula.core.object;

import io.mobula.core.InvariantViolation;
import io.mobula.core.id.DeadProcesses;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.ProcessSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/** The process deaths that this process has handled (REF-6), their confirmation to the control log (REF-7), and their settlement (REF-8). */
final class HandledDeaths {
    private final DeadProcesses dead = new DeadProcesses();

    /** The processes whose borrows and pins are still kept, with the numbers of their deaths. */
    private final Map<ProcessId, Long> unsettled = new LinkedHashMap<>();

    /** The lowest of these numbers. */
    private long firstUnsettled = Long.MAX_VALUE;

    private long handled;
    private long confirmed;

    /** The last settlement that the log has announced. It takes effect here only as far as this process has confirmed. */
    private long announced;

    /**
     * The sequence number of the last Borrow message that this process sent before it handled the latest process death.
     * Only Borrows up to this number must be acknowledged before the confirmation; later ones concern refs that came
     * from living senders.
     */
    private long watermark;

    boolean isDead(ProcessId process) {
        return dead.contains(process);
    }

    /** Whether the process is dead, and nothing is kept for it any more. */
    boolean isSettled(ProcessId process) {
        return dead.contains(process) && !unsettled.containsKey(process);
    }

    /**
     * Replaces the known deaths by these, of which this process has nothing left to handle.
     *
     * @param mentioned processes that the tables still name. Those that are dead stay dead
     */
    void replace(long last, ProcessSet processes, Collection<ProcessId> mentioned) {
        if (handled > 0 && last > handled)
            throw new InvariantViolation("REF-6", "deaths " + (handled + 1) + " to " + last + " were skipped");
        handled = Math.max(handled, last);
        var kept = new ArrayList<>(unsettled.keySet());
        for (ProcessId process : mentioned) if (dead.contains(process)) kept.add(process);
        dead.startWith(processes.withAll(kept));
    }

    /** Notes a death. It may come after later ones if this process had nothing to do with the dead one (CTL-22). */
    void handle(long index, ProcessId process) {
        heardUpTo(index);
        dead.add(process);
        unsettled.put(process, index);
        firstUnsettled = Math.min(firstUnsettled, index);
    }

    void heardUpTo(long index) {
        handled = Math.max(handled, index);
    }

    void handledUpTo(long lastNumber) {
        watermark = lastNumber;
    }

    boolean mayConfirm(BorrowNumbers numbers) {
        return confirmed < handled && !numbers.inFlightUpTo(watermark);
    }

    long confirm() {
        confirmed = handled;
        return confirmed;
    }

    void announced(long settled) {
        if (settled > handled) {
            throw new InvariantViolation(
                    "REF-8", "death " + settled + " was settled, but " + handled + " deaths were handled here");
        }
        announced = Math.max(announced, settled);
    }

    /** Settles the deaths that are both announced and confirmed. Returns whether there were any. */
    boolean settle() {
        long last = Math.min(announced, confirmed);
        if (firstUnsettled > last) return false;
        unsettled.values().removeIf(index -> index <= last);
        firstUnsettled = unsettled.values().stream().min(Long::compare).orElse(Long.MAX_VALUE);
        return true;
    }
}
