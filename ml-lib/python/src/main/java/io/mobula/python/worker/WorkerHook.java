package io.mobula.python.worker;

import io.mobula.run.exec.Debugger;
import java.util.Optional;

/**
 * Prepares the worker of one task, so that it calls the user's function in another way: in pdb, or replaced by a test.
 * The task then gets a new worker, which no other task uses. Python's side is {@code mobula._worker.hook}.
 */
public interface WorkerHook {
    /** Bound on the thread of the task's body. */
    ScopedValue<WorkerHook> CURRENT = ScopedValue.newInstance();

    void install(PythonWorker worker) throws InterruptedException;

    static Optional<WorkerHook> find() {
        if (Debugger.PDB_TERMINAL.isBound()) return Optional.of(WorkerHook::installPdb);
        return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
    }

    /** The worker is not in the terminal's process group, and Java cannot send SIGINT. So Ctrl-C arrives as SIGTERM. */
    private static void installPdb(PythonWorker worker) throws InterruptedException {
        worker.call(
                Void.class,
                "mobula._worker.debugger:install",
                ProcessHandle.current().pid());
        ProcessHandle.of(worker.pid())
                .ifPresent(process -> Debugger.PDB_TERMINAL.get().onInterrupt(process::destroy));
    }
}
