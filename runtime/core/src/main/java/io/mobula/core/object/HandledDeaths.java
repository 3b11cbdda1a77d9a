package io.mobula.core.object;

import io.mobula.core.InvariantViolation;
import io.mobula.core.id.DeadProcesses;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.ProcessSet;
import java.util.LinkedHashSet;

/** The process deaths that this process has handled (REF-6), their confirmation to the control log (REF-7), and their settlement (REF-8). */
final class HandledDeaths {
    /** All dead processes. None is removed, because messages and refs of a dead process may arrive at any time. */
    private final DeadProcesses dead = new DeadProcesses();

    /** The processes of the last deaths, whose borrows and pins are still kept; oldest first. */
    private final LinkedHashSet<ProcessId> unsettled = new LinkedHashSet<>();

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
        return dead.contains(process) && !unsettled.contains(process);
    }

    /** Begins with deaths from before the start of this process. It has nothing of these processes, so nothing is left to settle. */
    void startWith(long last, ProcessSet earlier) {
        if (handled > 0)
            throw new InvariantViolation("REF-6", "deaths " + (handled + 1) + " to " + last + " were skipped");
        handled = last;
        dead.startWith(earlier);
    }

    void handle(long index, ProcessId process) {
        if (index != handled + 1) {
            throw new InvariantViolation("REF-6", "death " + index + " of " + process + " came after death " + handled);
        }
        handled = index;
        dead.add(process);
        unsettled.add(process);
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
        long left = handled - Math.min(announced, confirmed);
        if (unsettled.size() <= left) return false;
        while (unsettled.size() > left) unsettled.removeFirst();
        return true;
    }
}
