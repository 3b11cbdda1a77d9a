package io.mobula.core.id;

/**
 * The processes that a part of this process knows to be dead. None is ever removed (REF-6), but the memory does not grow with their number, see {@link ProcessSet}.
 *
 * <p>Thread safety: one thread at a time adds; any thread may read.
 */
public final class DeadProcesses {
    private volatile ProcessSet all = ProcessSet.EMPTY;

    /** Sets the processes that died before this one started. */
    public void startWith(ProcessSet earlier) {
        all = earlier;
    }

    public void add(ProcessId process) {
        all = all.with(process);
    }

    public boolean contains(ProcessId process) {
        return all.contains(process);
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }
}
