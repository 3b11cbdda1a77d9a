package io.mobula.python.worker;

import io.mobula.api.Gpus;
import io.mobula.api.spi.ProcessVariables;
import io.mobula.python.PythonException;
import io.mobula.python.project.Launch;
import io.mobula.python.project.WorkerSource;
import io.mobula.python.protocol.Asks;
import io.mobula.workflow.io.StepVariables;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Forks a worker, and gives it its folder and its variables. */
final class WorkerStart {

    /** Variables that the interpreter or a library reads before the fork. */
    private static final Pattern READ_AT_START =
            Pattern.compile("PYTHON.*|(LD|OMP|MKL|OPENBLAS|KMP|NPY|SCIPY|SKLEARN|ARROW|TORCH|PYTORCH)_.*");

    /** Moves a new worker into its copy of the project. */
    interface Move {
        void moveIn(PythonWorker worker) throws Exception;
    }

    private WorkerStart() {}

    /** Most variables are set after the preloaded modules were imported. */
    static WorkerProcess start(WorkerSource source, Map<String, String> variables, boolean getsSecrets, Move move)
            throws InterruptedException {
        var all = new HashMap<>(Gpus.current().environment());
        if (source instanceof ProgramSource own) all.putAll(own.program().variables());
        all.putAll(variables);
        all.forEach(ProcessVariables::checkPlain);
        var ofParent = new HashMap<>(all);
        ofParent.keySet().removeIf(READ_AT_START.asMatchPredicate().negate());
        all.keySet().removeAll(ofParent.keySet());
        Launch launch = ParentProcesses.prepare(source);
        if (getsSecrets) secrets(launch).forEach(all::putIfAbsent);

        WorkerProcess process = ParentProcesses.of(launch, ofParent).fork();
        var worker = new PythonWorker(process, source);
        try {
            Optional<Path> inPlace =
                    source instanceof ProgramSource own ? own.program().workingFolder() : Optional.empty();
            if (inPlace.isPresent()) use(worker, inPlace.get());
            else move.moveIn(worker);
            if (launch.program().logLevel() > 0)
                worker.call(
                        Void.class,
                        "mobula._settings.logs:set_level",
                        launch.program().logLevel());
            if (!all.isEmpty()) worker.call(Void.class, "mobula._worker.processes:set_variables", all);
            if (source instanceof ProgramSource program) program.setUp(worker);
            Optional<WorkerHook> hook = WorkerHook.find();
            if (hook.isPresent()) hook.get().install(worker);
            return process;
        } catch (InterruptedException | RuntimeException failure) {
            worker.kill();
            throw failure;
        } catch (Exception failure) {
            worker.kill();
            throw new PythonException(
                    PythonException.Code.PYTHON_START_FAILED, "Cannot copy the Python project: " + failure, failure);
        }
    }

    static Map<String, String> secrets(Launch launch) {
        var values = new HashMap<String, String>();
        StepVariables.setSecrets(values, launch.program().secrets());
        return values;
    }

    static void enterRunFolder(PythonWorker worker, WorkerSource source) throws Exception {
        Path folder = RunFolder.of(worker.process.launch(), RunFolder.owner());
        Asks copy = (_, _) -> {
            source.copyTo(folder);
            return null;
        };
        worker.call(
                copy,
                Void.class,
                "mobula._worker.folders:enter",
                folder.toString(),
                worker.process.launch().folder().toString());
    }

    static void use(PythonWorker worker, Path folder) throws InterruptedException {
        worker.call(
                Void.class,
                "mobula._worker.folders:use",
                folder.toString(),
                worker.process.launch().folder().toString());
    }
}
