package io.mobula.python.project;

import io.mobula.api.spi.ProgramFiles;
import io.mobula.api.spi.Providers;
import io.mobula.run.log.HashInput;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A Python program that runs, as this JVM sees it. Its workers use its present files. Thread safety: any thread. */
public final class LiveProgram {
    /** Each job has its own copy of this class in each process. */
    private static final Map<String, LiveProgram> BY_ID = new ConcurrentHashMap<>();

    private final ProgramSetup setup;

    /** Empty in the program's own JVM. */
    private final Optional<ProgramFiles> files;

    private @Nullable PackedProject packed;

    private LiveProgram(ProgramSetup setup, Optional<ProgramFiles> files) {
        this.setup = setup;
        this.files = files;
    }

    /** For the JVM beside the program. */
    public static LiveProgram register(ProgramSetup setup) {
        return BY_ID.computeIfAbsent(setup.id(), _ -> new LiveProgram(setup, Optional.empty()));
    }

    /** On a node, the first call must come from the program's work. */
    public static Optional<LiveProgram> find(String id) {
        return Optional.ofNullable(BY_ID.computeIfAbsent(
                id,
                _ -> Providers.get()
                        .programFiles()
                        .map(files -> new LiveProgram(new ProgramSetup(files.settings()), Optional.of(files)))
                        .filter(program -> program.setup.id().equals(id))
                        .orElse(null)));
    }

    public ProgramSetup setup() {
        return setup;
    }

    Optional<ProgramFiles> files() {
        return files;
    }

    public Optional<ProgramFiles.Copy> copy() {
        return files.flatMap(ProgramFiles::copy);
    }

    public Path workingFolder() {
        return files.orElseThrow().workingFolder();
    }

    /** The script's folder as it is at the first call, for work that outlasts the program. */
    public synchronized PackedProject packed(Path folder) {
        if (packed == null) {
            Path here = copy().flatMap(copy -> copy.find(folder)).orElse(folder);
            packed = PackedProject.of(here, Optional.empty(), Set.of(), ProgramEnvironment.of(setup.files()));
        }
        return packed;
    }

    /**
     * @param own the program's interpreter
     * @param base has the interpreter for this node, and the variables that it needs
     */
    public Launch launch(Path own, Launch base) throws IOException, InterruptedException {
        var variables = new TreeMap<>(files.orElseThrow().variables());
        copy().ifPresent(copy -> variables.replaceAll((_, value) -> (value + "/").startsWith(copy.original() + "/")
                ? copy.folder() + value.substring(copy.original().toString().length())
                : value));
        setup.timeZone().ifPresent(zone -> variables.put("TZ", zone));
        variables.put("PATH", PackedProject.before(base.interpreter().resolveSibling(""), System.getenv("PATH")));
        variables.putAll(base.variables());
        List<Path> folders = copy().isEmpty() && base.interpreter().equals(own) ? setup.modulePath() : ownFoldersHere();
        variables.put(
                "PYTHONPATH", folders.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
        return new Launch(base.interpreter(), workingFolder(), List.of(), variables, ProgramSettings.NONE);
    }

    private List<Path> ownFoldersHere() throws IOException, InterruptedException {
        NodeCache cache = NodeCache.ofUser();
        Optional<ProgramFiles.Copy> copy = copy();
        var folders = new ArrayList<Path>();
        for (Path folder : setup.ownFolders()) {
            Optional<Path> here =
                    copy.isEmpty() ? Optional.of(folder) : copy.get().find(folder);
            String key =
                    new HashInput().text(setup.id()).text(folder.toString()).sha256();
            folders.add(
                    here.isPresent()
                            ? here.get()
                            : cache.get(
                                    "code",
                                    key,
                                    "",
                                    target -> files.orElseThrow().copyFolder(folder, target)));
        }
        byte[] cloudpickle = setup.files().get(ProgramEnvironment.CLOUDPICKLE_FILE);
        folders.add(cache.get(
                "code",
                new HashInput().text(setup.installation()).sha256(),
                ProgramEnvironment.CLOUDPICKLE_FILE,
                target -> Files.write(
                        Files.createDirectories(target).resolve(ProgramEnvironment.CLOUDPICKLE_FILE), cloudpickle)));
        return folders;
    }
}
