package io.mobula.python.remote;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.spi.RunStorage;
import io.mobula.python.project.Launch;
import io.mobula.python.project.LiveProgram;
import io.mobula.python.project.PackedProject;
import io.mobula.python.project.ProgramPack;
import io.mobula.python.project.ProjectData;
import io.mobula.python.project.ProjectSource;
import io.mobula.python.protocol.Asks;
import io.mobula.python.values.Fields;
import io.mobula.python.worker.ProgramSource;
import io.mobula.python.worker.PythonWorker;
import io.mobula.run.cache.CacheIdentity;
import io.mobula.run.exec.CapturedFiles;
import io.mobula.run.host.CurrentRun;
import io.mobula.run.log.HashInput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The code of a sweep, a training run, a deployment or a workflow that a Python program has started itself. Runs and
 * deployments store this record, so its name and components stay.
 *
 * @param id keeps the workers of two starts apart, because equal code may hold other actors
 * @param program has a copy of the project as it was at the start
 * @param values the script's globals and the arguments, as {@code mobula._libraries.script} has pickled and encrypted them
 * @param versions a digest of each part that the code reaches, by its name in messages. A variable of
 *     {@code env_vars} has its encrypted value
 * @param namedPaths the files and folders that those parts name
 */
public record ScriptSource(
        String id, Program program, ObjectRef<Pickled> values, Map<String, String> versions, List<String> namedPaths)
        implements ProjectSource, ProgramSource, CapturedFiles, CacheIdentity {

    /** As in {@code mobula._libraries.command_line}. */
    private static final String COMMAND_LINE = "the command line or a global of a module";

    private static final String UNREAD = "6c09635decb8153d3c12e3782a69fd2e";

    /** Packs the project anew, because the program may have written or edited files since it has connected. */
    static ScriptSource of(Mobula session, Program starter, Fields given, ObjectRef<Pickled> values)
            throws IOException, InterruptedException {
        Program program = starter.with(given.mapOf("variables", String.class));
        Set<Path> leftOut = given.texts("leftOut").stream().map(Path::of).collect(Collectors.toSet());
        PackedProject project = program.pack(
                        new ProgramPack(places(program, given), leftOut, program.installed()),
                        given.mapOf("files", byte[].class))
                .withPreload(given.texts("preload"));
        if (program.followsFiles() && given.flag("outlivesProgram")) LeaveOnNodes.run(session, program);
        var versions = new TreeMap<>(given.mapOf("versions", String.class));
        Program stored = program.with(project).withEncryptedVariables(session);
        stored.variables().forEach((name, value) -> {
            // An embedded program sets it to its own module path, which changes with its working folder.
            if (!name.equals("PYTHONPATH")) versions.put("the variable " + name, value);
        });
        if (program.installation().isEmpty())
            project.environment().lock().ifPresent(lock -> versions.put("the lock of the Python packages", lock));
        return new ScriptSource(UUID.randomUUID().toString(), stored, values, versions, given.texts("paths"));
    }

    /** A worker names the top of the folder in which it works. */
    private static ProgramPack.Places places(Program program, Fields given) {
        Path code = Path.of(given.text("folder"));
        List<Path> imports = given.texts("imports").stream().map(Path::of).toList();
        return given.findText("top")
                .map(top -> new ProgramPack.Places(Path.of(top), code, code, imports))
                .orElseGet(() -> LiveProgram.find(program.id()).orElseThrow().places(code, imports));
    }

    @Override
    public PackedProject packed() {
        return project();
    }

    PackedProject project() {
        return program.project().orElseThrow();
    }

    @Override
    public Launch prepare() throws IOException, InterruptedException {
        return program.prepare();
    }

    @Override
    public ProjectData unpackTo(Path folder) throws IOException, InterruptedException {
        return program.unpackTo(folder);
    }

    @Override
    public Object sharingKey() {
        return id;
    }

    @Override
    public void setUp(PythonWorker worker) throws Exception {
        Asks decrypt = (_, asked) ->
                CurrentRun.storageOfThread().decrypt(asked.getFirst().as(byte[].class));
        worker.call(
                decrypt,
                Void.class,
                "mobula._worker.script:receive",
                program.id(),
                program.namespace(),
                List.copyOf(program.variables().keySet()),
                values.get());
    }

    @Override
    public Map<String, byte[]> files() {
        return project().files();
    }

    @Override
    public Optional<String> lock() {
        return project().lock();
    }

    @Override
    public ScriptSource withPreload(List<String> modules) {
        return new ScriptSource(id, program.with(project().withPreload(modules)), values, versions, namedPaths);
    }

    @Override
    public Map<String, String> fileVersions(Mobula mobula) {
        Map<String, String> plain = EncryptedVariables.decrypt(versions, () -> RunStorage.of(mobula));
        plain.remove(COMMAND_LINE, UNREAD);
        return plain;
    }

    /** Saved work may have checksums of globals under the name of the command line. They have their own versions. */
    @Override
    public Optional<Map<String, String>> earlierFileVersions() {
        var earlier = new TreeMap<>(versions);
        earlier.replace(COMMAND_LINE, "empty", UNREAD);
        return Optional.of(earlier);
    }

    @Override
    public Object withoutFiles() {
        return program.python();
    }

    @Override
    public Object inCacheKey() {
        return List.of(project().inCacheKey(), versions);
    }

    @Override
    public Object inKeyOfCall(String target, boolean hasOwnVersion) {
        var counted = new TreeMap<>(versions);
        if (hasOwnVersion) counted.keySet().removeIf(name -> name.startsWith("the script's "));
        return List.of(project().inKeyOfCall(target, hasOwnVersion), counted);
    }

    @Override
    public String codeVersion() {
        return new HashInput()
                .text(project().codeVersion())
                .map(new TreeMap<>(versions), HashInput::text)
                .sha256();
    }

    @Override
    public Optional<String> modelVersion() {
        return Optional.ofNullable(versions.get("the model"));
    }
}
