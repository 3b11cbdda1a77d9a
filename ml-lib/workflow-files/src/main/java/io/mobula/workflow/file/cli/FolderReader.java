package io.mobula.workflow.file.cli;

import io.mobula.api.spi.ProjectName;
import io.mobula.workflow.file.WorkflowFileException;
import io.mobula.workflow.file.folder.FileKind;
import io.mobula.workflow.file.folder.Manifest;
import io.mobula.workflow.file.folder.Places;
import io.mobula.workflow.file.folder.SharedVariables;
import io.mobula.workflow.file.loaded.FileJars;
import io.mobula.workflow.file.loaded.LoadedFile;
import io.mobula.workflow.spi.DeploymentFiles;
import io.mobula.yaml.Mistake;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds and checks all definitions in a folder, without a cluster. Closing it closes their jars. */
final class FolderReader implements Closeable {
    private static final int MAX_ENTRIES = 200_000;

    /** Links may bring one folder into several projects. */
    private record Visit(Optional<ProjectName> project, Path realFolder) {}

    private final WorkflowActions.Reader reader;
    private final DeploymentFiles serving;
    private final Optional<String> environment;
    private final Map<Manifest, List<Path>> found = new LinkedHashMap<>();
    private final Set<Visit> searched = new HashSet<>();
    private final Map<String, FileJars> jarsByClassPath = new HashMap<>();
    private final Map<Path, SourceFolder.WorkflowEntry> workflows = new HashMap<>();
    private final Map<Path, DeploymentFiles.Opened> deployments = new HashMap<>();
    private final Map<Path, RuntimeException> mistakes = new TreeMap<>();
    private final Map<Path, String> skipped = new TreeMap<>();

    /** For each valid inner workflow, a file that includes it. */
    private final Map<Path, Path> outerFiles = new HashMap<>();

    /** The files that are registered even if they are inner workflows. */
    private final Set<Path> standalone = new HashSet<>();

    private boolean usesEnvironment;
    private int entries;

    FolderReader(WorkflowActions.Reader reader, DeploymentFiles serving, Optional<String> environment) {
        this.reader = reader;
        this.serving = serving;
        this.environment = environment;
    }

    /** The sources in the folder, its own first. They are complete only if there are no {@link #mistakes}. */
    List<SourceFolder> read(Path folder, Optional<String> source) throws IOException {
        Manifest outermost = Manifest.covering(folder);
        search(folder, outermost, Set.of());
        for (var files : found.entrySet()) {
            List<Path> listed = files.getKey().workflows().stream()
                    .filter(path ->
                            path.startsWith(folder) || files.getKey().folder().startsWith(folder))
                    .distinct()
                    .toList();
            standalone.addAll(listed);
            files.getValue().removeAll(listed);
            files.getValue().addAll(listed);
            for (Path file : files.getValue()) if (FileKind.isYaml(file) || standalone.contains(file)) load(file);
        }
        return sources(source);
    }

    /** Like {@link #read} for single files, each with the manifest that covers it. Inner workflows are applied too. */
    List<SourceFolder> readFiles(List<Path> files, Optional<String> source) throws IOException {
        var manifests = new HashMap<Path, Manifest>();
        for (Path file : files) {
            Manifest covering = Manifest.covering(file.resolveSibling(""));
            found.computeIfAbsent(manifests.computeIfAbsent(covering.folder(), _ -> covering), _ -> new ArrayList<>())
                    .add(file);
            if (!Files.exists(file) || FileKind.of(FileKind.keys(file)) != FileKind.DEPLOYMENTS) standalone.add(file);
            load(file);
        }
        return sources(source);
    }

    private List<SourceFolder> sources(Optional<String> source) {
        leaveOutParts();
        if (environment.isPresent() && !usesEnvironment && mistakes.isEmpty())
            throw new IllegalArgumentException(
                    "No workflow has a catalog, or a manifest with environments. Leave out --env");
        return found.keySet().stream()
                .map(manifest -> collect(manifest, manifest.sourceName(source)))
                .toList();
    }

    /** The mistake of a manifest is found with each of its workflows, and counts once. */
    Collection<RuntimeException> mistakes() {
        var byMessage = new LinkedHashMap<String, RuntimeException>();
        mistakes.values().forEach(mistake -> byMessage.putIfAbsent(String.valueOf(mistake.getMessage()), mistake));
        return byMessage.values();
    }

    /** One line for each YAML file that is not applied, except catalogs and valid inner workflows. */
    List<String> skipped() {
        return skipped.entrySet().stream()
                .map(file -> "Skipped " + Places.shown(file.getKey()) + ": " + file.getValue() + ".")
                .toList();
    }

    /** @param above the real paths of the folders that have led here, because links may form a cycle */
    private void search(Path folder, Manifest manifest, Set<Path> above) throws IOException {
        Path real = folder.toRealPath();
        if (above.contains(real) || !searched.add(new Visit(manifest.project(), real))) return;
        var route = new HashSet<>(above);
        route.add(real);
        List<Path> files = found.computeIfAbsent(manifest, _ -> new ArrayList<>());
        List<Path> children;
        try (Stream<Path> all = Files.list(folder)) {
            children = all.limit(MAX_ENTRIES + 1).sorted().toList();
        }
        entries += children.size();
        if (entries > MAX_ENTRIES)
            throw new IllegalArgumentException("The folder has more than " + MAX_ENTRIES
                    + " files. Name its data under \"exclude\" in " + manifest);
        for (Path child : children) {
            if (String.valueOf(child.getFileName()).startsWith(".") || manifest.excludes(child)) continue;
            if (Files.isRegularFile(child)) files.add(child);
            else if (Files.isDirectory(child) && !holdsPackages(child))
                search(
                        child,
                        Manifest.in(child).map(inner -> inner.within(manifest)).orElse(manifest),
                        route);
            else if (FileKind.isYaml(child))
                mistakes.put(
                        child,
                        new IllegalArgumentException(Places.shown(child) + " is no regular file, and no link to one"));
        }
    }

    private static boolean holdsPackages(Path folder) {
        return folder.endsWith("node_modules") || Files.exists(folder.resolve("pyvenv.cfg"));
    }

    private void load(Path file) throws IOException {
        Set<String> keys = Files.exists(file) ? FileKind.keys(file) : Set.of();
        if (file.endsWith(Manifest.FILE) && Manifest.KEYS.containsAll(keys)) return;
        try {
            switch (standalone.contains(file) ? FileKind.WORKFLOW : FileKind.of(keys)) {
                case WORKFLOW -> loadWorkflow(file, keys);
                case DEPLOYMENTS -> deployments.put(file, serving.open(Places.shown(file)));
                case MANIFEST ->
                    mistakes.put(
                            file,
                            new IllegalArgumentException(
                                    Places.shown(file) + " has the keys of a manifest. Name it " + Manifest.FILE));
                case CATALOG -> {}
                case OTHER -> skipped.put(file, "it has neither \"name\" with \"steps\", nor \"deployments\"");
            }
        } catch (WorkflowFileException | Mistake wrong) {
            mistakes.put(file, wrong);
        }
    }

    private void loadWorkflow(Path file, Set<String> keys) throws IOException {
        if (keys.contains("triggers") || keys.contains("notify")) standalone.add(file);
        Optional<String> chosen = environment.filter(_ -> keys.contains("catalog")
                || (Files.exists(file)
                        && SharedVariables.above(file, environment).hasEnvironments()));
        usesEnvironment |= chosen.isPresent();
        Function<FileJars, LoadedFile> read = jars -> reader.read(Places.shown(file), jars, chosen);
        var own = new FileJars();
        try {
            LoadedFile loaded = read.apply(own);
            FileJars shared = jarsByClassPath.computeIfAbsent(Arrays.toString(own.getURLs()), _ -> own);
            // The files of one session need the same classes, and not copies of them.
            if (!shared.equals(own) && own.getURLs().length > 0) loaded = read.apply(shared);
            workflows.put(file, new SourceFolder.WorkflowEntry(loaded, shared));
        } finally {
            if (!jarsByClassPath.containsValue(own)) own.close();
        }
    }

    /** An inner workflow was checked with its outer one, and may be wrong alone. */
    private void leaveOutParts() {
        for (SourceFolder.WorkflowEntry outer : new TreeMap<>(workflows).values())
            for (Path part : outer.file().parts()) {
                if (standalone.contains(part)) continue;
                if (workflows.containsKey(part))
                    outerFiles.put(part, outer.file().path());
                else if (mistakes.remove(part) != null || skipped.containsKey(part))
                    skipped.put(part, "it is a part of " + outer.file().path());
            }
    }

    private SourceFolder collect(Manifest manifest, String source) {
        var all = new SourceFolder(
                manifest, source, new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (Path file : Objects.requireNonNull(found.get(manifest))) {
            DeploymentFiles.Opened opened = deployments.get(file);
            SourceFolder.WorkflowEntry workflow = workflows.get(file);
            if (workflow != null && outerFiles.containsKey(file))
                all.innerWorkflows().add(new SourceFolder.InnerEntry(workflow, outerFiles.get(file)));
            else if (workflow != null) all.workflows().add(workflow);
            else if (opened == null) all.otherFiles().add(file);
            else
                for (String name : opened.names())
                    all.deployments().add(new SourceFolder.DeploymentEntry(name, Places.shown(file), opened));
        }
        return all;
    }

    @Override
    public void close() throws IOException {
        for (FileJars jars : jarsByClassPath.values()) jars.close();
        for (DeploymentFiles.Opened file : deployments.values()) file.close();
    }
}
