package io.mobula.python.worker;

import io.mobula.api.Gpus;
import io.mobula.api.spi.Providers;
import io.mobula.api.spi.system.ProcessVariables;
import io.mobula.python.PythonException;
import io.mobula.python.project.Launch;
import io.mobula.python.project.NodeView;
import io.mobula.python.project.PackedProject;
import io.mobula.python.project.WorkerSource;
import io.mobula.python.protocol.Asks;
import io.mobula.python.remote.Program;
import io.mobula.workflow.io.StepVariables;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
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

    /** The task on this thread counts as waiting meanwhile. */
    static WorkerProcess start(WorkerSource source, Map<String, String> variables, boolean getsSecrets, Move move)
            throws InterruptedException {
        Runnable endWait = Providers.get().countAsWaiting();
        try {
            return fork(source, variables, getsSecrets, move);
        } finally {
            endWait.run();
        }
    }

    /** Most variables are set after the preloaded modules were imported. */
    private static WorkerProcess fork(
            WorkerSource source, Map<String, String> variables, boolean getsSecrets, Move move)
            throws InterruptedException {
        var all = new HashMap<>(Gpus.current().environment());
        if (source instanceof ProgramSource own) all.putAll(own.program().plainVariables());
        all.putAll(variables);
        all.forEach(ProcessVariables::checkPlain);
        var ofParent = new HashMap<>(all);
        ofParent.keySet().removeIf(READ_AT_START.asMatchPredicate().negate());
        all.keySet().removeAll(ofParent.keySet());
        Launch launch = ParentProcesses.prepare(source);
        String ofLaunch = launch.variables().get(Launch.MODULE_PATH);
        if (source instanceof ProgramSource && ofLaunch != null)
            ofParent.computeIfPresent(Launch.MODULE_PATH, (_, named) -> named + File.pathSeparator + ofLaunch);
        if (getsSecrets) secrets(launch).forEach(all::putIfAbsent);

        WorkerProcess process = ParentProcesses.of(launch, ofParent).fork();
        var worker = new PythonWorker(process, source);
        try {
            move.moveIn(worker);
            if (source instanceof ProgramSource own) showProject(worker, own.program());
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

    private static void showProject(PythonWorker worker, Program program) throws IOException, InterruptedException {
        Optional<NodeView> view = program.view();
        if (view.isPresent())
            worker.call(
                    Void.class,
                    "mobula._worker.project:use_folder",
                    view.get().original(),
                    view.get().top(),
                    view.get().withheld(),
                    view.get().remedy());
        List<String> packages = view.isPresent() ? program.packagesToCheck(view.get()) : List.of();
        if (!packages.isEmpty()) worker.call(Void.class, "mobula._worker.package_guard:expect", packages);
        if (!program.hasLiveCode())
            worker.call(
                    Void.class,
                    "mobula._worker.project:use_fixed_code",
                    worker.process.launch().folder().toString());
    }

    /** The workers of a program share its folder. All others share a copy with those of their run. */
    static void enterSharedFolder(PythonWorker worker, WorkerSource source) throws Exception {
        if (source instanceof ProgramSource own && own.program().hasFolderHere())
            use(worker, worker.process.launch().folder());
        else {
            if (source instanceof ProgramSource own
                    && own.program().installation().isPresent())
                System.err.println(
                        "mobula: This node lacks the folder of this work's program, so the files that it writes here do not come back");
            enterRunFolder(worker, source);
        }
    }

    private static void enterRunFolder(PythonWorker worker, WorkerSource source) throws Exception {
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
                worker.process.launch().folder().toString(),
                source instanceof PackedProject project ? project.countedHash() : "");
    }

    static void use(PythonWorker worker, Path folder) throws InterruptedException {
        worker.call(
                Void.class,
                "mobula._worker.folders:use",
                folder.toString(),
                worker.process.launch().folder().toString());
    }
}
