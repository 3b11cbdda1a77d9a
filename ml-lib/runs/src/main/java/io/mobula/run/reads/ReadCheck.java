package io.mobula.run.reads;

import io.mobula.api.spi.RunStorage;
import io.mobula.run.log.ProjectDigests;
import io.mobula.run.log.StepReads;
import io.mobula.run.log.StepReads.Kind;
import io.mobula.run.log.StepReads.Read;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Tells which of the {@link StepReads} have changed. It looks at each path once, so make a new one to see changes.
 *
 * <p>Thread safety: one thread.
 */
public final class ReadCheck {
    private final FileDigests digests;
    private final Map<Read, String> known = new HashMap<>();

    public ReadCheck(RunStorage storage) {
        this.digests = new FileDigests(storage);
    }

    /** The declared files as they are now. */
    public StepReads declared(List<String> paths) {
        return new StepReads(
                paths.stream()
                        .map(path -> NamedPath.read(Kind.DECLARED, path))
                        .map(read -> read.withDigest(digest(read, "")))
                        .toList(),
                List.of());
    }

    /** Declared files whose contents at the start of the attempt are unknown. */
    public static StepReads unknown(List<String> paths) {
        return new StepReads(
                paths.stream()
                        .map(path -> NamedPath.read(Kind.DECLARED, path).withDigest(unique()))
                        .toList(),
                List.of());
    }

    /**
     * One phrase for each read that would differ for a step of this process. The outputs are hashed only if nothing else
     * differs: to a running step that watches their folder, they would look like inputs.
     */
    public List<String> changes(List<Read> reads, ProjectDigests project) {
        Map<Boolean, List<Read>> byIsOutput = reads.stream().collect(Collectors.partitioningBy(Read::isOutput));
        List<String> ofInputs = phrases(byIsOutput.getOrDefault(false, List.of()), project);
        return ofInputs.isEmpty() ? phrases(byIsOutput.getOrDefault(true, List.of()), project) : ofInputs;
    }

    private List<String> phrases(List<Read> reads, ProjectDigests project) {
        return reads.stream()
                .flatMap(read -> phrase(
                        read,
                        read.kind() == Kind.OF_PROJECT ? project.find(read).orElse(read.digest()) : digest(read, ""))
                        .stream())
                .distinct()
                .toList();
    }

    /**
     * The read of an asset as it is now. A missing file stays as it was: it may lie on another machine, or have been
     * archived after its use.
     */
    public Read observe(Read read) {
        if (read.kind() == Kind.OF_PROJECT) return read;
        String now = digest(read, read.workingFolder());
        boolean isReplacedPackage = read.kind() == Kind.PACKAGE
                && Files.isDirectory(Path.of(read.path()).resolveSibling(""));
        return now.isEmpty() && !isReplacedPackage ? read : read.withDigest(now);
    }

    private String digest(Read read, String workingFolder) {
        var key = new Read(read.kind(), read.path(), "", read.sizeBytes(), read.types(), workingFolder);
        return known.computeIfAbsent(key, _ -> {
            try {
                return digests.of(read, Path.of(workingFolder).resolve(read.path()));
            } catch (IOException | InvalidPathException unreadable) {
                return "";
            }
        });
    }

    private static String unique() {
        return UUID.randomUUID().toString();
    }

    /** Empty if the digest is that of the read. */
    public static Optional<String> phrase(Read read, String digest) {
        if (digest.equals(read.digest())) return Optional.empty();
        String path = read.path();
        if (read.isEdited()) return Optional.of("the file " + path + " has changed while the step ran");
        String change = digest.isEmpty() ? " is gone" : read.digest().isEmpty() ? " is new" : " has changed";
        return Optional.of(
                switch (read.kind()) {
                    case DECLARED, CONTENTS, UNOPENED, READ_BACK ->
                        (new File(path).isDirectory() ? "the folder " : "the file ") + path + change;
                    case NAMES -> "the folder " + path + (digest.isEmpty() ? change : " has other files");
                    case WRITTEN -> "its output " + path + change;
                    case PACKAGE -> "the package " + packageName(path) + " has another version";
                    case OF_PROJECT -> {
                        if (path.equals(ProjectDigests.ALL_DATA)) yield "a file of its project has changed";
                        yield path.endsWith("/")
                                ? "the folder " + path + " has other files"
                                : "the file " + path + change;
                    }
                });
    }

    private static String packageName(String path) {
        return path.substring(path.lastIndexOf('/') + 1).replaceFirst("[-.].*", "");
    }
}
