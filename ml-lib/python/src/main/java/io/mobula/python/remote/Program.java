package io.mobula.python.remote;

import io.mobula.python.project.Launch;
import io.mobula.python.project.PackedProject;
import io.mobula.python.project.ProgramSettings;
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
 * @param project the files for a cluster; empty if the workers use the program's own folder and interpreter
 */
public record Program(
        String id,
        String namespace,
        String interpreter,
        String python,
        String folder,
        Optional<PackedProject> project,
        Map<String, String> variables)
        implements ProgramSource {
    Program with(Map<String, String> more) {
        if (more.isEmpty()) return this;
        var all = new HashMap<>(variables);
        all.putAll(more);
        return new Program(id, namespace, interpreter, python, folder, project, all);
    }

    Program with(PackedProject files) {
        return new Program(id, namespace, interpreter, python, folder, Optional.of(files), variables);
    }

    @Override
    public Object sharingKey() {
        return List.of(variables, project.map(PackedProject::code));
    }

    /** The program's own folder, if the workers use that and no copy. */
    public Optional<Path> folderInPlace() {
        return project.isPresent() ? Optional.empty() : Optional.of(Path.of(folder));
    }

    @Override
    public void setUp(PythonWorker worker) throws InterruptedException {
        worker.call(Void.class, "mobula._worker.joining:join", python, id, namespace, List.copyOf(variables.keySet()));
    }

    @Override
    public Program program() {
        return this;
    }

    /** A project without requirements runs in the program's interpreter on nodes that have it. */
    @Override
    public Launch prepare() throws IOException, InterruptedException {
        Path own = Path.of(interpreter);
        if (project.isEmpty()) return new Launch(own, Path.of(folder), List.of(), Map.of(), ProgramSettings.NONE);
        Launch usual = project.get().prepare();
        return project.get().environment().lock().isEmpty() && Files.isExecutable(own)
                ? new Launch(own, usual.folder(), usual.preload(), usual.variables(), usual.program())
                : usual;
    }

    @Override
    public void copyTo(Path copy) throws IOException, InterruptedException {
        project.orElseThrow().copyTo(copy);
    }
}
