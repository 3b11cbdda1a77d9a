package io.mobula.python.step;

import io.mobula.python.Notebook;
import io.mobula.python.PythonException;
import io.mobula.python.project.Launch;
import io.mobula.run.host.ArtifactTracker;
import io.mobula.run.host.ProcessGroup;
import io.mobula.run.reads.ReadTracker;
import io.mobula.workflow.Command;
import io.mobula.workflow.artifact.KeptArtifacts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * One attempt of a notebook. It runs as a command, because a kernel leaves its process group and would outlive a worker.
 *
 * @param scratch the folder through which this class and {@code notebook.py} pass their files
 */
public record NotebookRun(Notebook notebook, ArtifactTracker step, Path scratch) {
    private static final long MAX_KEPT_BYTES = 64 << 20;

    public static Command.Result call(Notebook notebook) throws Exception {
        ArtifactTracker step = ArtifactTracker.find()
                .orElseThrow(() -> new IllegalStateException(
                        "A notebook runs only as a step of a workflow, whose run keeps the executed copy"));
        step.keepAfterFailure();
        try (var scratch = ProcessGroup.open()) { // its folder is deleted even if this JVM is killed
            return new NotebookRun(notebook, step, scratch.folder()).execute();
        }
    }

    private Command.Result execute() throws Exception {
        ReadTracker.find().ifPresent(reads -> reads.nameInValue(notebook.parameters(), _ -> false));
        Command command = prepare();
        Command.Result result;
        try {
            result = command.withSecrets(notebook.secrets()).call();
        } catch (IOException | InterruptedException failure) {
            keepAfter(failure);
            Path reason = scratch.resolve("failure.txt");
            if (failure instanceof InterruptedException || !Files.exists(reason)) throw failure;
            throw new PythonException(PythonException.Code.PYTHON_FAILED, Files.readString(reason), null);
        }
        keep();
        return result;
    }

    private Command prepare() throws IOException, InterruptedException {
        Launch launch = notebook.source().prepare();
        Path project = scratch.resolve("project");
        FunctionStep.copy(notebook.source(), project, notebook.outputs());
        Path file = project.resolve(notebook.path());
        if (!Files.isRegularFile(file))
            throw new IllegalArgumentException("The Python project has no file " + notebook.path());
        notebook.parameters()
                .keySet()
                .forEach(NotebookFile.read(notebook.path(), Files.readAllBytes(file))::checkParameter);
        JsonMapper.shared()
                .writer()
                .without(JsonWriteFeature.WRITE_NAN_AS_STRINGS)
                .writeValue(scratch.resolve("parameters.json"), notebook.parameters());
        Path script = scratch.resolve("run_notebook.py");
        try (InputStream code = NotebookRun.class.getResourceAsStream("/mobula/_worker/notebook.py")) {
            Files.copy(Objects.requireNonNull(code), script);
        }
        var variables = new TreeMap<>(launch.variables());
        variables.computeIfPresent(
                "PYTHONPATH", (_, path) -> path.replace(launch.folder().toString(), project.toString()));
        variables.putAll(notebook.environment());
        List<String> words = List.of(launch.interpreter().toString(), script.toString(), notebook.path());
        return new Command(words, variables, Map.of(), notebook.outputs(), Map.of(), Map.of());
    }

    private void keepAfter(Exception failure) {
        boolean isInterrupted = Thread.interrupted(); // it would keep the copy from being saved
        try {
            keep();
        } catch (IOException | RuntimeException notKept) {
            System.err.println("The executed notebook could not be kept: " + notKept);
            failure.addSuppressed(notKept);
        } finally {
            if (isInterrupted) Thread.currentThread().interrupt();
        }
    }

    private void keep() throws IOException {
        Path executed = scratch.resolve("executed.ipynb");
        if (!Files.exists(executed)) return;
        if (Files.size(executed) > MAX_KEPT_BYTES) {
            System.err.println("The executed notebook is not kept: it has more than " + (MAX_KEPT_BYTES >> 20)
                    + " MiB. Write large outputs to files");
            return;
        }
        KeptArtifacts.save(step, Path.of(notebook.path()).getFileName().toString(), Files.readAllBytes(executed));
        System.err.println("The executed notebook is kept. Get it on the run's page, or with `mobula runs artifacts "
                + step.step().run() + " --save FOLDER"
                + step.values().storage().project().asOption()
                + (step.values().storage().isEmbedded() ? " --local`" : "`"));
    }
}
