package io.mobula.python.project;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.python.reach.ProjectIndex;
import io.mobula.run.cache.CountedFiles;
import io.mobula.run.log.Digests;
import io.mobula.run.log.HashInput;
import io.mobula.run.log.ProjectDigests;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Says which parts of a {@link PackedProject} count in a fingerprint (ADR 106). Thread safety: any thread. */
public final class ProjectVersion {
    private static final String OWN = ".mobula-";
    private static final int MAX_KNOWN = 16;
    /** A reason names no more files. */
    private static final int MAX_NAMED = 8;

    private static final Map<String, ProjectVersion> KNOWN = new ConcurrentHashMap<>();

    private final ProjectIndex index;
    /** The digests of Mobula's own files in the archive, such as the lock. */
    private final SortedMap<String, String> own = new TreeMap<>();
    /** Whether the environment has a copy of a part of the project, so that workers do not read the project's own files. */
    private final boolean installsFolder;

    private ProjectVersion(Map<String, byte[]> files) {
        var ofUser = new TreeMap<String, byte[]>();
        files.forEach((name, bytes) -> {
            if (!name.startsWith(OWN) && !name.equals(Environment.LOCK)) ofUser.put(name, bytes);
            else if (!PackedProject.UNCOUNTED.contains(name) && !SnapshotFiles.isUnstable(name))
                own.put(name, Digests.hex(Digests.sha256(bytes)));
        });
        var importFolders = new ArrayList<>(List.of("", "src"));
        Optional.ofNullable(files.get(ProjectLayout.FILE))
                .ifPresent(
                        layout -> importFolders.addAll(ProjectLayout.of(layout).importFolders()));
        index = new ProjectIndex(ofUser, importFolders);
        installsFolder =
                Environment.installsFolder(new String(files.getOrDefault(Environment.LOCK, new byte[0]), UTF_8));
    }

    public static ProjectVersion of(PackedProject project) {
        if (KNOWN.size() >= MAX_KNOWN && !KNOWN.containsKey(project.code())) KNOWN.clear();
        return KNOWN.computeIfAbsent(project.code(), _ -> new ProjectVersion(project.files()));
    }

    public ProjectIndex index() {
        return index;
    }

    public ProjectDigests digests() {
        return ProjectDigests.of(index.entries());
    }

    /** The digests of the files that count for work whose reads nobody watches. */
    SortedMap<String, String> unwatched() {
        var all = new TreeMap<>(own);
        all.putAll(index.unwatched());
        return all;
    }

    /** Stands for the project in work whose reads nobody watches. */
    static Object inKey(PackedProject project) {
        return inKey(project, of(project).unwatched());
    }

    /**
     * Stands for the project in a call of one function, whose further reads are noted when it runs.
     *
     * @param hasOwnVersion whether the caller has a version of the function that covers the globals of its script
     */
    public static Object inKey(PackedProject project, String target, boolean hasOwnVersion) {
        ProjectVersion version = of(project);
        // A preloaded module runs before any step, and may read any file.
        boolean preloadsOwn = project.preload().stream()
                .anyMatch(module ->
                        !version.index.reachedBy(module + ":").digests().isEmpty());
        if (version.installsFolder || preloadsOwn) return inKey(project);
        var all = new TreeMap<>(version.own);
        if (hasOwnVersion) all.remove(SnapshotFiles.VERSIONS);
        all.putAll(version.index.reachedBy(target).digests());
        return inKey(project, all);
    }

    private static Object inKey(PackedProject project, SortedMap<String, String> files) {
        var named = new TreeMap<>(files);
        named.keySet().removeIf(path -> path.startsWith(OWN));
        Optional.ofNullable(named.remove(Environment.LOCK)).ifPresent(lock -> named.put("with its packages", lock));
        if (named.size() > MAX_NAMED) named.clear();
        return List.of(
                new CountedFiles(named),
                new HashInput().map(files, HashInput::text).sha256(),
                project.environment().python(),
                project.preload());
    }
}
