package io.mobula.python.remote;

import io.mobula.api.spi.AddedField;
import io.mobula.api.spi.ProgramFiles;
import io.mobula.python.PythonException;
import io.mobula.python.project.Launch;
import io.mobula.python.project.LiveProgram;
import io.mobula.python.project.PackedProject;
import io.mobula.python.project.ProgramInterpreter;
import io.mobula.python.project.ProgramSettings;
import io.mobula.python.project.ProgramSetup;
import io.mobula.python.worker.ProgramSource;
import io.mobula.python.worker.PythonWorker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings of a Python program's workers. They travel with each task, and the factories of detached actors store them.
 *
 * @param id keeps the workers of two programs apart
 * @param python the program's minor version, such as 3.12. Pickled code runs in no other
 * @param project a fixed copy of the folder, with its requirements
 * @param followsFiles whether workers on a cluster use the program's present files. A project then gives only packages
 * @param installation as in {@link ProgramSetup#installation}; empty if embedded, or if the requirements name other packages
 */
public record Program(
        String id,
        String namespace,
        String interpreter,
        String python,
        String folder,
        Optional<PackedProject> project,
        Map<String, String> variables,
        @AddedField boolean followsFiles,
        @AddedField Optional<String> installation)
        implements ProgramSource {
    /** The form that nodes of release {@code bab90e384} send. */
    public Program(
            String id,
            String namespace,
            String interpreter,
            String python,
            String folder,
            Optional<PackedProject> project,
            Map<String, String> variables) {
        this(id, namespace, interpreter, python, folder, project, variables, false, Optional.empty());
    }

    Program with(Map<String, String> more) {
        if (more.isEmpty()) return this;
        var all = new HashMap<>(variables);
        all.putAll(more);
        return new Program(id, namespace, interpreter, python, folder, project, all, followsFiles, installation);
    }

    Program with(PackedProject files) {
        return new Program(
                id, namespace, interpreter, python, folder, Optional.of(files), variables, false, installation);
    }

    /** For work that outlasts the program. */
    Program lasting() {
        return followsFiles ? with(project.orElseGet(() -> live().packed(Path.of(folder)))) : this;
    }

    boolean isEmbedded() {
        return !followsFiles && project.isEmpty();
    }

    @Override
    public Object sharingKey() {
        return project.isEmpty() ? variables : List.of(variables, project.get().code(), followsFiles);
    }

    /** The program's working folder on this node. Empty if the workers use a fixed copy. */
    public Optional<Path> workingFolder() {
        if (followsFiles) return Optional.of(live().workingFolder());
        return project.isPresent() ? Optional.empty() : Optional.of(Path.of(folder));
    }

    private LiveProgram live() {
        return LiveProgram.find(id)
                .orElseThrow(() -> new PythonException(
                        PythonException.Code.PYTHON_START_FAILED,
                        "This node cannot get the program's files. The program has ended, or an upgrade of the cluster is not finished. With MOBULA_FILES=off, it sends a fixed copy",
                        null));
    }

    @Override
    public void setUp(PythonWorker worker) throws InterruptedException {
        worker.call(Void.class, "mobula._worker.joining:join", python, id, namespace, List.copyOf(variables.keySet()));
        Optional<LiveProgram> live = workingFolder().flatMap(_ -> LiveProgram.find(id));
        if (live.isEmpty()) return;
        if (live.get().copy().orElse(null)
                instanceof ProgramFiles.Copy(var original, var here, var withheld, var remedy))
            worker.call(
                    Void.class,
                    "mobula._worker.joining:use_copy",
                    original.toString(),
                    here.toString(),
                    withheld,
                    remedy);
        List<String> arguments = live.get().setup().arguments();
        if (!arguments.isEmpty()) worker.call(Void.class, "mobula._worker.joining:set_arguments", arguments);
    }

    @Override
    public Program program() {
        return this;
    }

    @Override
    public Launch prepare() throws IOException, InterruptedException {
        Path own = Path.of(interpreter);
        Optional<Path> found = installation.isPresent()
                ? new ProgramInterpreter(own, installation.get()).find(LiveProgram.find(id))
                : Optional.empty();
        // Without the program's packages, a node needs the requirements after all.
        Optional<PackedProject> packed = found.isEmpty() ? lasting().project : project;
        if (found.isEmpty() && packed.flatMap(one -> one.environment().lock()).isEmpty())
            found = Optional.of(own).filter(Files::isExecutable);
        Launch base = packed.isPresent()
                ? found.map(packed.get()::withInterpreter).orElse(packed.get()).prepare()
                : new Launch(found.orElse(own), Path.of(folder), List.of(), Map.of(), ProgramSettings.NONE);
        return followsFiles ? live().launch(own, base) : base;
    }

    @Override
    public void copyTo(Path copy) throws IOException, InterruptedException {
        project.orElseThrow().copyTo(copy);
    }
}
