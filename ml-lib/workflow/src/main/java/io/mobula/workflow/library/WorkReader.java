package io.mobula.workflow.library;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.CodeHash;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.ValueDigest;
import io.mobula.run.exec.CapturedFiles;
import io.mobula.run.exec.NamedParts;
import io.mobula.run.log.ContentDigests;
import io.mobula.run.log.StoredFingerprint;
import io.mobula.run.reads.PathTexts;
import io.mobula.run.reads.SavedWork;
import io.mobula.run.reads.WorkFiles;
import java.io.File;
import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Collects the {@link WorkFacts} of one trainable or loop. The names of the facts are stored, so they never change. */
final class WorkReader {
    /** More files of one kind share one fact, so that the fingerprint fits into a transaction. */
    static final int MAX_NAMED_FILES = 200;

    private static final int MAX_PATH_CHARS = 300;

    private final Mobula mobula;
    private final ContentDigests digests;

    private final List<Body> bodies = new ArrayList<>();
    private final Set<Class<?>> classes = new HashSet<>();
    private final NavigableMap<String, String> files = new TreeMap<>();
    private final NavigableMap<String, String> earlierFiles = new TreeMap<>();
    private final Set<File> paths = new TreeSet<>();
    /** The texts that may be relative paths. */
    private final Set<File> fileNames = new TreeSet<>();

    private final Map<String, String> labels = new HashMap<>();
    private StoredFingerprint facts = StoredFingerprint.EMPTY;
    private int captured;

    WorkReader(Mobula mobula, ClassLoader loader) {
        this.mobula = mobula;
        this.digests = new ContentDigests(mobula, loader);
    }

    WorkFacts read(Serializable work, Class<?> function) {
        if (work instanceof NamedParts parts) parts.parts().forEach(this::addValue);
        else {
            if (Body.isBody(work)) addBody(Body.of(work));
            else addValue("the object that has the code", work);
            addCode(function);
            // Many such texts are data, such as addresses. Named parts are for Python, which has its own working
            // folder.
            if (paths.size() + fileNames.size() <= MAX_NAMED_FILES) paths.addAll(fileNames);
        }
        facts = withFiles(facts, files);
        RunStorage storage = RunStorage.of(mobula);
        Set<File> inValues = Set.copyOf(paths);
        for (Path path :
                WorkCode.pathsInCode(WorkCode.texts(storage, work, function).ofJava(), storage))
            if (paths.size() < MAX_NAMED_FILES) paths.add(path.toFile());
        List<Path> named = capturedPaths();
        return new WorkFacts(
                new SavedWork(facts, WorkFiles.capturing(named, path -> inValues.contains(path.toFile()), storage)),
                new WorkFacts.Source(storage, withFiles(StoredFingerprint.EMPTY, earlierFiles), labels, named),
                Long.MAX_VALUE);
    }

    private void addBody(Body body) {
        bodies.add(body);
        @Nullable Object[] held = body.held();
        List<String> names = body.facts().captureNames();
        for (int i = 0; i < held.length; i++) {
            if (held[i] instanceof Serializable inner && Body.isBody(inner)) addBody(Body.of(inner));
            else {
                String name = "the captured value number " + ++captured;
                boolean hasName = i < names.size() && Arrays.equals(held, body.captured(), (a, b) -> a == b ? 0 : 1);
                String label = hasName ? "the captured value '" + names.get(i) + "'" : "";
                labels.put(name, label.isEmpty() || labels.containsValue(label) ? name + typeOf(held[i]) : label);
                addValue(name, held[i]);
            }
        }
    }

    /** Helps to find a value whose class file has no names of variables. */
    private static String typeOf(@Nullable Object value) {
        if (value == null) return " (null)";
        return " (" + (value instanceof ObjectRef ? ObjectRef.class : value.getClass()).getSimpleName() + ")";
    }

    /** Only numbers and booleans are stored as they are, because a text may be a secret. */
    private void addValue(String name, @Nullable Object value) {
        if (value instanceof Number || value instanceof Boolean) facts = facts.withValue(name, value);
        else {
            ValueDigest digest = digests.of(value, this::note);
            classes.addAll(digest.classes());
            facts = facts.withDigest(name, digest.sha256());
        }
    }

    /** The paths that a part of a value names for certain. */
    static List<File> pathsOf(Object part) {
        return switch (part) {
            case CapturedFiles holder ->
                holder.namedPaths().stream().map(File::new).toList();
            case Path path -> List.of(new File(path.toString()));
            case File file -> List.of(file);
            case String text when text.startsWith("/") && text.length() <= MAX_PATH_CHARS -> List.of(new File(text));
            case URI uri when "file".equals(uri.getScheme()) && !uri.isOpaque() -> List.of(new File(uri.getPath()));
            default -> List.of();
        };
    }

    private Object note(Object part) {
        paths.addAll(pathsOf(part));
        switch (part) {
            case CapturedFiles holder -> {
                try {
                    Map<String, String> versions = holder.fileVersions(mobula);
                    merge(versions, files);
                    merge(holder.earlierFileVersions().orElse(versions), earlierFiles);
                } catch (IOException unreadable) {
                    throw new UncheckedIOException(unreadable);
                }
                return holder.withoutFiles();
            }
            case String text when mayBeRelativePath(text) -> fileNames.add(new File(text));
            default -> {}
        }
        return part;
    }

    private static void merge(Map<String, String> versions, Map<String, String> all) {
        versions.forEach(
                (name, version) -> all.merge(name, version, (one, other) -> one.equals(other) ? one : one + other));
    }

    private boolean mayBeRelativePath(String text) {
        return !text.startsWith("/")
                && fileNames.size() <= MAX_NAMED_FILES
                && text.length() <= MAX_PATH_CHARS
                && PathTexts.isFileName(text);
    }

    private void addCode(Class<?> function) {
        bodies.addAll(WorkCode.implementations(function, classes));
        facts = facts.withDigest(
                "the code",
                bodies.stream()
                        .map(body -> CodeHash.ofOwnCode(body) + " " + CodeHash.ofOverrides(body, classes))
                        .collect(Collectors.joining(" ")));
    }

    private StoredFingerprint withFiles(StoredFingerprint others, Map<String, String> versions) {
        if (earlierFiles.size() > MAX_NAMED_FILES) return others.withDigest("one of the files", versions.toString());
        StoredFingerprint all = others;
        for (var file : versions.entrySet()) all = all.withDigest(file.getKey(), file.getValue());
        return all;
    }

    /** Of too many files only the sizes count, because reading them all may take as long as the training. */
    private List<Path> capturedPaths() {
        if (paths.size() <= MAX_NAMED_FILES)
            return paths.stream()
                    .flatMap(file -> PathTexts.parse(file.getPath()).stream())
                    .toList();
        List<Long> sizes =
                paths.stream().map(file -> file.isFile() ? file.length() : 0).toList();
        facts = facts.withDigest("the size of a captured file", sizes.toString());
        return List.of();
    }
}
