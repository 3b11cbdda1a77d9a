package io.mobula.python.worker;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.Gpus;
import io.mobula.api.spi.ProcessVariables;
import io.mobula.api.spi.SharedMemory;
import io.mobula.python.PythonException;
import io.mobula.python.PythonValue;
import io.mobula.python.project.Launch;
import io.mobula.python.project.WorkerSource;
import io.mobula.workflow.io.StepVariables;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A Python process that this JVM has started or borrowed. A target is {@code module:name}, or {@code .name} for a method
 * of the object that the worker keeps. {@code docs/python.md} lists the values that can be passed.
 *
 * <p>Thread safety: any thread. Calls run one at a time. An interrupt of a running call kills the process.
 *
 * <p>Failure: {@link PythonException}, which the worker survives, or {@link WorkerLostException}.
 */
public final class PythonWorker implements AutoCloseable {
    /** Variables that the interpreter or a library reads before the fork. */
    private static final Pattern READ_AT_START =
            Pattern.compile("PYTHON.*|(LD|OMP|MKL|OPENBLAS|KMP|NPY|SCIPY|SKLEARN|ARROW|TORCH|PYTORCH)_.*");

    private final WorkerProcess process;
    private Places places = new Places(SharedMemory.current(), Optional.empty());

    /** Takes the process back; null if it is not shared. */
    private final @Nullable Consumer<WorkerProcess> lender;

    private final AtomicBoolean isClosed = new AtomicBoolean();

    /** Moves a new worker into its copy of the project. */
    private interface Setup {
        void moveIn(PythonWorker worker) throws Exception;
    }

    private PythonWorker(WorkerProcess process, @Nullable Consumer<WorkerProcess> lender) {
        this.process = process;
        this.lender = lender;
    }

    /**
     * Starts a process that has run no call, in the {@link RunFolder} of its run or program. Most variables are set
     * after the preloaded modules were imported.
     */
    public static PythonWorker start(WorkerSource source, Map<String, String> variables) throws InterruptedException {
        return start(source, variables, worker -> worker.enterRunFolder(source));
    }

    /** Like {@link #start}, for the code between the steps of a workflow, which gets no secrets. */
    public static PythonWorker startForWorkflow(WorkerSource source) throws InterruptedException {
        WorkerPool pool = WorkerPool.of(source, Map.of());
        return new PythonWorker(
                fork(pool, Gpus.current().environment(), worker -> worker.enterRunFolder(source)), null);
    }

    /** Like {@link #start}, in a copy of the project that ends with the process. */
    public static PythonWorker startAlone(WorkerSource source, Map<String, String> variables)
            throws InterruptedException {
        return start(source, variables, worker -> {
            Path folder = worker.process.ownFolder();
            source.copyTo(folder);
            worker.enter(Asks.NONE, "use", folder);
        });
    }

    /** Like {@link #start}, in a copy of the project that the caller has made. */
    public static PythonWorker startIn(Path folder, WorkerSource source, Map<String, String> variables)
            throws InterruptedException {
        return start(source, variables, worker -> worker.enter(Asks.NONE, "use", folder));
    }

    private static PythonWorker start(WorkerSource source, Map<String, String> variables, Setup setup)
            throws InterruptedException {
        var all = new HashMap<>(Gpus.current().environment());
        all.putAll(variables);
        all.forEach(ProcessVariables::checkPlain);
        var ofParent = new HashMap<>(all);
        ofParent.keySet().removeIf(READ_AT_START.asMatchPredicate().negate());
        all.keySet().removeAll(ofParent.keySet());
        WorkerPool pool = WorkerPool.of(source, ofParent);
        secrets(pool).forEach(all::putIfAbsent);
        return new PythonWorker(fork(pool, all, setup), null);
    }

    private static WorkerProcess fork(WorkerPool pool, Map<String, String> variables, Setup setup)
            throws InterruptedException {
        var worker = new PythonWorker(pool.fork(), null);
        try {
            setup.moveIn(worker);
            if (!variables.isEmpty()) worker.call(Void.class, "mobula._worker.processes:set_variables", variables);
            Optional<WorkerHook> hook = WorkerHook.find();
            if (hook.isPresent()) hook.get().install(worker);
            return worker.process;
        } catch (InterruptedException | RuntimeException failure) {
            worker.kill();
            throw failure;
        } catch (Exception failure) {
            worker.kill();
            throw new PythonException(
                    PythonException.Code.PYTHON_START_FAILED, "Cannot copy the Python project: " + failure, failure);
        }
    }

    private static Map<String, String> secrets(WorkerPool pool) {
        var values = new HashMap<String, String>();
        StepVariables.setSecrets(values, pool.launch().program().secrets());
        return values;
    }

    private void enterRunFolder(WorkerSource source) throws Exception {
        Path folder = RunFolder.of(process.launch(), RunFolder.owner());
        Asks copy = (_, _) -> {
            source.copyTo(folder);
            return null;
        };
        enter(copy, "enter", folder);
    }

    private void enter(Asks asks, String function, Path folder) throws Exception {
        Launch launch = process.launch();
        call(
                asks,
                Void.class,
                "mobula._worker.folders:" + function,
                folder.toString(),
                launch.folder().toString());
        int level = launch.program().logLevel();
        if (level > 0) call(Void.class, "mobula._worker.processes:set_log_level", level);
    }

    /** Starts a process that {@linkplain #keep keeps} the result of the target. If that fails, the process ends. */
    public static PythonWorker keeping(WorkerSource source, String target, @Nullable Object... arguments)
            throws InterruptedException {
        PythonWorker worker = startAlone(source, Map.of());
        try {
            worker.keep(target, arguments);
            return worker;
        } catch (InterruptedException | RuntimeException | Error failure) {
            worker.kill();
            throw failure;
        }
    }

    /**
     * Borrows a process that may have run other calls of the same run, or outside a run of the same program. {@link #close} gives it back. Work on a GPU gets a
     * new process, because only its end frees the device.
     */
    public static PythonWorker shared(WorkerSource source) throws InterruptedException {
        Gpus gpus = Gpus.current();
        if (!gpus.isEmpty() || WorkerHook.find().isPresent()) return start(source, Map.of());
        WorkerPool pool = WorkerPool.of(source, gpus.environment());
        var owner = new WorkerPool.Owner(RunFolder.owner(), secrets(pool));
        Optional<WorkerProcess> idle = pool.borrow(owner);
        return new PythonWorker(
                idle.isPresent() ? idle.get() : fork(pool, owner.secrets(), worker -> worker.enterRunFolder(source)),
                process -> pool.giveBack(process, owner));
    }

    /** One call on a shared worker, whose result the body returns unchanged. A large one is then written only once. */
    public static <T> T callFor(
            Class<?> body, WorkerSource source, Class<T> result, String target, @Nullable Object... arguments)
            throws InterruptedException {
        try (PythonWorker worker = shared(source)) {
            if (result.isAssignableFrom(PythonValue.class))
                worker.places = new Places(worker.places.store(), Optional.of(body));
            return worker.call(result, target, arguments);
        }
    }

    /** @param result {@code Void} drops the result. {@code Object} and {@link Received} keep it exact */
    @CanIgnoreReturnValue
    public <T> T call(Class<T> result, String target, @Nullable Object... arguments) throws InterruptedException {
        try {
            return call(Asks.NONE, result, target, arguments);
        } catch (InterruptedException | RuntimeException declared) {
            throw declared;
        } catch (Exception impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Also throws an exception of {@code asks} that Python has not caught. */
    @CanIgnoreReturnValue
    @SuppressWarnings({"unchecked", "NullAway"}) // None is null for every class
    public <T> T call(Asks asks, Class<T> result, String target, @Nullable Object... arguments) throws Exception {
        if (isClosed.get()) throw new WorkerLostException("Python worker " + pid() + " was closed");
        List<@Nullable Object> positional = Arrays.asList(arguments);
        Map<String, ?> named = Map.of();
        if (!positional.isEmpty() && positional.getLast() instanceof Keywords keywords) {
            positional = positional.subList(0, arguments.length - 1);
            named = keywords.values();
        }
        var call = ValueWriter.write(List.of(target, form(result), positional, named), "the arguments of " + target);
        Object value = process.call(call, asks, places);
        return result == void.class ? null : (T) ValueBinder.bind(value, result, "The result of " + target);
    }

    /** Calls the target, usually a class, and keeps its result in the process. */
    public void keep(String target, @Nullable Object... arguments) throws InterruptedException {
        if (lender != null) throw new IllegalStateException("Start a worker of its own for " + target);
        call(Kept.class, target, arguments);
    }

    /** The type of a result that stays in the worker. */
    private interface Kept {}

    /** Tells Python how to send the result. */
    public static String form(Class<?> result) {
        if (result == Kept.class) return "keep";
        if (result == Void.class || result == void.class) return "drop";
        if (result == PythonValue.class) return "pickle";
        return result == Object.class || result == Received.class ? "exact" : "data";
    }

    /** A place for a Unix socket of the worker's own, in a private folder that is deleted with its parent process. */
    public Path socketPath() {
        return process.socketPath();
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Throws {@link WorkerLostException} if the process has ended. */
    public void checkAlive() {
        if (!process.isAlive()) throw process.lost();
    }

    /** Tells why the process has ended, unless a call reports that. The listener must not block. */
    public void whenLostWhileIdle(Consumer<String> listener) {
        process.whenLostWhileIdle(listener);
    }

    /** Sends SIGINT to the process. */
    public void interrupt() {
        process.interrupt();
    }

    /** Kills the process with its children, and returns when it has ended. */
    public void kill() {
        if (lender == null || !isClosed.get()) process.kill();
    }

    /** Gives a shared process back. Any other ends before this returns; if it is idle, {@code atexit} runs first. */
    @Override
    public void close() {
        if (isClosed.getAndSet(true) && lender != null) return;
        if (lender != null && process.isIdle()) lender.accept(process);
        else process.close();
    }
}
