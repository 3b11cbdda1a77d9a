package io.mobula.session;

import io.mobula.core.host.HostEvent;
import io.mobula.core.host.HostedTask;
import io.mobula.process.Cell;
import io.mobula.process.LocalProcess;

/**
 * Gives a waiting task its CPU back as soon as the awaited cell ends. Its thread wakes later, and the host would start
 * further tasks meanwhile. In a tree of short tasks, each of those would soon wait too, and keep a thread.
 */
final class CpuReturn {
    private final LocalProcess process;
    private final HostedTask task;
    private final Cell.Registration registration = new Cell.Registration(_ -> giveBack());

    /** Guarded by this. */
    private boolean isWaitOver;

    private CpuReturn(LocalProcess process, HostedTask task) {
        this.process = process;
        this.task = task;
    }

    static CpuReturn atEndOf(Cell cell, LocalProcess process, HostedTask task) {
        var cpu = new CpuReturn(process, task);
        cell.onEnd(cpu.registration);
        return cpu;
    }

    private synchronized void giveBack() {
        if (!isWaitOver) process.core().host().accept(new HostEvent.BodyResumed(task));
    }

    /** Call it when the wait ends. A later event would take back the CPU that the task lends in its next wait. */
    synchronized void cancel() {
        isWaitOver = true;
        registration.cancel();
    }
}
