package io.mobula.launch;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ImportTree;
import com.sun.source.util.JavacTask;
import io.mobula.api.spi.OptionalModules;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/** Compiles a source file in memory, as {@code java Program.java} does. Prints the compiler's messages to standard error. */
final class SourceCompiler extends ForwardingJavaFileManager<StandardJavaFileManager> {
    private static final List<String> OPTIONS = List.of(
            "-proc:none",
            "-implicit:class",
            "-Xprefer:source",
            "-Xdiags:verbose",
            "-Xlint:deprecation,unchecked,-options");

    private final Path root;
    private final SortedMap<String, byte[]> classes = new TreeMap<>();
    private final SortedMap<String, byte[]> folders = new TreeMap<>();

    private SourceCompiler(StandardJavaFileManager files, Path root) {
        super(files);
        this.root = root;
    }

    /** Empty if the file has no class, lies outside the folder of its package, or belongs to a module. */
    static Optional<CompiledSource> compile(Path file, String classPath) throws IOException, LaunchFailure {
        JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = javac.getStandardFileManager(null, null, null)) {
            var parser = (JavacTask) javac.getTask(null, files, _ -> {}, OPTIONS, null, files.getJavaFileObjects(file));
            CompilationUnitTree unit = parser.parse().iterator().next();
            String prefix = unit.getPackageName() == null ? "" : unit.getPackageName() + ".";
            Optional<String> first = unit.getTypeDecls().stream()
                    .filter(ClassTree.class::isInstance)
                    .map(type -> prefix + ((ClassTree) type).getSimpleName())
                    .findFirst();
            Optional<Path> root = root(file, prefix);
            if (first.isEmpty() || root.isEmpty() || Files.exists(root.get().resolve("module-info.java")))
                return Optional.empty();

            files.setLocationFromPaths(StandardLocation.SOURCE_PATH, List.of(root.get()));
            files.setLocationFromPaths(
                    StandardLocation.CLASS_PATH,
                    LaunchPath.split(classPath).stream()
                            .map(Path::toAbsolutePath)
                            .toList());
            var memory = new SourceCompiler(files, root.get());
            if (!javac.getTask(null, memory, null, OPTIONS, null, files.getJavaFileObjects(file))
                    .call()) throw new LaunchFailure(file + " does not compile. " + remedy(unit, files));
            return Optional.of(new CompiledSource(root.get(), first.get(), memory.classes, memory.folders));
        }
    }

    /** Names the optional modules that the file imports and the class path lacks. */
    private static String remedy(CompilationUnitTree unit, StandardJavaFileManager files) throws IOException {
        var missing = new ArrayList<String>();
        for (ImportTree imported : unit.getImports()) {
            Optional<String> module =
                    OptionalModules.of(imported.getQualifiedIdentifier().toString());
            if (module.isEmpty() || missing.contains(module.get())) continue;
            Iterable<JavaFileObject> found = files.list(
                    StandardLocation.CLASS_PATH, "io.mobula." + module.get(), Set.of(JavaFileObject.Kind.CLASS), true);
            if (!found.iterator().hasNext()) missing.add(module.get());
        }
        return missing.isEmpty() ? "Correct the errors above" : OptionalModules.remedy(missing);
    }

    private static Optional<Path> root(Path file, String packagePrefix) {
        Path folder = file.toAbsolutePath().normalize();
        Path ending = Path.of(packagePrefix.replace('.', '/') + folder.getFileName());
        if (!folder.endsWith(ending)) return Optional.empty();
        for (int i = 0; i < ending.getNameCount(); i++) folder = Objects.requireNonNull(folder.getParent());
        return Optional.of(folder);
    }

    @Override
    public Iterable<JavaFileObject> list(
            Location location, String packageName, Set<JavaFileObject.Kind> kinds, boolean recurse) throws IOException {
        if (location == StandardLocation.SOURCE_PATH)
            folders.computeIfAbsent(
                    packageName.replace('.', '/'),
                    folder -> CompiledSource.hashSources(new File(root.toFile(), folder)));
        return super.list(location, packageName, kinds, recurse);
    }

    @Override
    public JavaFileObject getJavaFileForOutput(
            Location location, String className, JavaFileObject.Kind kind, FileObject sibling) {
        return new SimpleJavaFileObject(URI.create("memory:/class"), kind) {
            @Override
            public OutputStream openOutputStream() {
                return new ByteArrayOutputStream() {
                    @Override
                    public void close() {
                        classes.put(className.replace('.', '/') + kind.extension, toByteArray());
                    }
                };
            }
        };
    }
}
