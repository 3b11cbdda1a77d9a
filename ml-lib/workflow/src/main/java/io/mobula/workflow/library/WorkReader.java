package io.mobula.workflow.library;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.BodyCode;
import io.mobula.api.spi.CodeHash;
import io.mobula.api.spi.FileUse;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.ValueDigest;
import io.mobula.run.exec.CapturedFiles;
import io.mobula.run.exec.NamedParts;
import io.mobula.run.log.ContentDigests;
import io.mobula.run.log.StoredFingerprint;
import io.mobula.run.log.ValueText;
import io.mobula.run.reads.PathTexts;
import java.io.File;
import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the {@link WorkFacts} of one trainable or loop. The names of the facts are stored, so they never change. */
final class WorkReader {
    /** More files of one kind share one fact, so that the fingerprint fits into a transaction. */
    static final int MAX_NAMED_FILES = 200;

    private static final int MAX_PATH_CHARS = 300;

    /** The files of the kernel change all the time. */
    private static final Pattern SYSTEM_FILE = Pattern.compile("/(proc|sys)(/.*)?");

    private final Mobula mobula;
    private final ContentDigests digests;
    private final Method function;

    private final List<Body> bodies = new ArrayList<>();
    private final Set<Class<?>> classes = new HashSet<>();
    private final NavigableMap<String, String> files = new TreeMap<>();
    private final NavigableMap<String, String> earlierFiles = new TreeMap<>();
    private final Set<File> paths = new TreeSet<>();
    /** The texts that may be relative paths. */
    private final Set<File> fileNames = new TreeSet<>();

    private final Map<String, String> labels = new HashMap<>();
    private final Map<String, CapturedFolder> folders = new HashMap<>();
    private StoredFingerprint facts = StoredFingerprint.EMPTY;
    private int captured;

    WorkReader(Mobula mobula, ClassLoader loader, Class<?> function) {
        this.mobula = mobula;
        this.digests = new ContentDigests(mobula, loader);
        this.function = Stream.of(function.getMethods())
                .filter(method -> Modifier.isAbstract(method.getModifiers()))
                .findFirst()
                .orElseThrow();
    }

    WorkFacts read(Serializable work) {
        if (work instanceof NamedParts named) named.parts().forEach(this::addValue);
        else {
            if (Body.isBody(work)) addBody(Body.of(work));
            else addValue("the object that has the code", work);
            addCode();
            // Many such texts are data, such as addresses. Named parts are for Python, which has its own working
            // folder.
            if (paths.size() + fileNames.size() <= MAX_NAMED_FILES) paths.addAll(fileNames);
            addPathsInCode();
        }
        facts = withFiles(facts, files);
        addPaths();
        return new WorkFacts(
                facts, withFiles(StoredFingerprint.EMPTY, earlierFiles), labels, folders, OptionalLong.empty());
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

    private Object note(Object part) {
        switch (part) {
            case CapturedFiles holder -> {
                try {
                    Map<String, String> versions = holder.fileVersions(mobula);
                    merge(versions, files);
                    merge(holder.earlierFileVersions().orElse(versions), earlierFiles);
                } catch (IOException unreadable) {
                    throw new UncheckedIOException(unreadable);
                }
                holder.namedPaths().forEach(path -> paths.add(new File(path)));
                return holder.withoutFiles();
            }
            case Path path -> paths.add(new File(path.toString()));
            case File file -> paths.add(file);
            case String text when text.startsWith("/") && text.length() <= MAX_PATH_CHARS -> paths.add(new File(text));
            case String text when mayBeRelativePath(text) -> fileNames.add(new File(text));
            case URI uri when "file".equals(uri.getScheme()) && !uri.isOpaque() -> paths.add(new File(uri.getPath()));
            default -> {}
        }
        return part;
    }

    private static void merge(Map<String, String> versions, Map<String, String> all) {
        versions.forEach(
                (name, version) -> all.merge(name, version, (one, other) -> one.equals(other) ? one : one + other));
    }

    private boolean mayBeRelativePath(String text) {
        return fileNames.size() <= MAX_NAMED_FILES && text.length() <= MAX_PATH_CHARS && PathTexts.isFileName(text);
    }

    /** The analysis does not follow calls through Mobula's interfaces, so each class with the function is a root too. */
    private void addCode() {
        classes.stream()
                .filter(type ->
                        function.getDeclaringClass().isAssignableFrom(type) && !type.isHidden() && !type.isInterface())
                .sorted(Comparator.comparing(Class::getName))
                .forEach(type -> bodies.add(functionOf(type)));
        facts = facts.withDigest(
                "the code",
                bodies.stream()
                        .map(body -> CodeHash.ofOwnCode(body) + " " + CodeHash.ofOverrides(body, classes))
                        .collect(Collectors.joining(" ")));
    }

    /** A file that the code names is data if the code reads it and does not write it. */
    private void addPathsInCode() {
        var data = new TreeSet<File>();
        List<FileUse> uses =
                bodies.stream().map(body -> FileUse.of(body, classes)).toList();
        for (FileUse use : uses) for (String path : use.read()) data.add(new File(path));
        for (FileUse use : uses) for (String path : use.written()) data.remove(new File(path));
        for (File file : data) if (paths.size() < MAX_NAMED_FILES && mayBeData(file)) paths.add(file);
    }

    /**
     * A text that names no file may be a secret, so not even its hash is stored. The working folder, which the empty
     * text names too, and the temporary folder hold much besides data.
     */
    private static boolean mayBeData(File file) {
        if (!file.exists()) return false;
        Path path = file.toPath().toAbsolutePath().normalize();
        return !SYSTEM_FILE.matcher(path.toString()).matches()
                && !path.equals(Path.of("").toAbsolutePath())
                && !path.equals(Path.of(System.getProperty("java.io.tmpdir")));
    }

    private Body functionOf(Class<?> type) {
        try {
            Class<?> owner = type.getMethod(function.getName(), function.getParameterTypes())
                    .getDeclaringClass();
            var code = new BodyCode(
                    owner.getName().replace('.', '/'),
                    function.getName(),
                    MethodType.methodType(function.getReturnType(), function.getParameterTypes())
                            .toMethodDescriptorString(),
                    owner.isInterface() ? MethodHandleInfo.REF_invokeInterface : MethodHandleInfo.REF_invokeVirtual);
            return Body.of(code, new Object[0], type.getClassLoader());
        } catch (NoSuchMethodException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private StoredFingerprint withFiles(StoredFingerprint others, Map<String, String> versions) {
        if (earlierFiles.size() > MAX_NAMED_FILES) return others.withDigest("one of the files", versions.toString());
        StoredFingerprint all = others;
        for (var file : versions.entrySet()) all = all.withDigest(file.getKey(), file.getValue());
        return all;
    }

    private void addPaths() {
        if (paths.size() > MAX_NAMED_FILES) {
            // Reading them all may take as long as the training.
            List<Long> sizes = paths.stream()
                    .map(file -> file.isFile() ? file.length() : 0)
                    .toList();
            facts = facts.withDigest("the size of a captured file", sizes.toString());
            return;
        }
        for (File file : paths) {
            String name = WorkFacts.PATH + ValueText.hash(file.toString());
            Optional<CapturedFolder> folder =
                    file.isDirectory() ? CapturedFolder.at(RunStorage.of(mobula), file.toPath()) : Optional.empty();
            folder.ifPresent(found -> folders.put(name, found));
            labels.put(name, (folder.isPresent() ? "the folder " : "the file ") + file);
            Optional<String> text =
                    folder.map(CapturedFolder::text).or(() -> contents(file).map(ValueText::hash));
            facts = facts.with(new StoredFingerprint.Fact("", name, text.isPresent(), text.orElse(WorkFacts.NO_INPUT)));
        }
    }

    private Optional<String> contents(File file) {
        try {
            return file.isFile() && file.length() > 0
                    ? Optional.of(RunStorage.of(mobula).hashFile(file.toPath()))
                    : Optional.empty();
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }
}
