package io.mobula.launch;

import io.mobula.api.spi.UserCache;
import io.mobula.code.SourceLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The main class of {@code mobula run}. Its JVM has Mobula's libraries before the program, as the AOT cache needs. It
 * runs the program itself if that order makes no difference, and otherwise becomes a plain {@code java} command.
 */
public final class Launcher {
    private static final String SOURCE_ENDING = ".java";

    private final LaunchPath path;
    private final LaunchCache cache = new LaunchCache(UserCache.folder().map(folder -> folder.resolve("programs")));
    private final boolean hasAllOptions;
    private final List<String> options;
    private final String app;
    private final List<String> arguments;

    private Launcher(LaunchPath path, List<String> words) {
        this.path = path;
        int appIndex = 2 + Integer.parseInt(words.get(1));
        hasAllOptions = Boolean.parseBoolean(words.getFirst());
        options = words.subList(2, appIndex);
        app = words.get(appIndex);
        arguments = words.subList(appIndex + 1, words.size());
    }

    /**
     * @param words {@code IN_PLACE OPTION_COUNT OPTION… APP ARGUMENT…}. The first is true if this JVM has all options of
     *     the user; the options are those for a plain {@code java}
     */
    public static void main(String[] words) throws Throwable {
        var launcher = new Launcher(LaunchPath.ofThisJvm().orElseThrow(), List.of(words));
        MainMethod main;
        try {
            main = launcher.prepare();
        } catch (LaunchFailure | IOException failure) {
            System.err.println("mobula: "
                    + (failure instanceof LaunchFailure
                            ? failure.getMessage() + "."
                            : launcher.app + " cannot be read: " + failure));
            System.exit(1);
            return;
        }
        launcher.path.publish();
        System.setProperty("sun.java.command", (launcher.app + " " + String.join(" ", launcher.arguments)).strip());
        main.run(launcher.arguments.toArray(String[]::new));
    }

    private MainMethod prepare() throws Throwable {
        Path file = Path.of(app);
        if (!Files.isRegularFile(file)) {
            if (Files.isDirectory(file) && app.contains("/"))
                throw new LaunchFailure(app + " is a folder. Name a class in it: mobula run -cp " + app + " CLASS");
            if (app.contains("/") || app.endsWith(".jar") || app.endsWith(SOURCE_ENDING))
                throw new LaunchFailure("There is no file " + app + ". Name a jar, a .java file or a class");
            return ofClass(app, List.of());
        }
        if (app.endsWith(SOURCE_ENDING)) return ofSource(file);
        JarStart jar = JarStart.of(file);
        if (jar.runsAlone()) throw plainJava(List.of("-jar"), app);
        return ofClass(jar.mainClass(), jar.options());
    }

    private MainMethod ofClass(String name, List<String> moreOptions) throws Throwable {
        if (!hasAllOptions || !moreOptions.isEmpty() || (!path.program().isEmpty() && overlaps(stamp())))
            throw plainJava(withClassPath(moreOptions), name);
        return mainOf(name, ClassLoader.getSystemClassLoader());
    }

    private MainMethod ofSource(Path file) throws Throwable {
        Optional<String> stamp = stamp();
        Optional<CompiledSource> compiled = !hasAllOptions || (!path.program().isEmpty() && overlaps(stamp))
                ? Optional.empty()
                : CompiledSource.of(file, path.programFirst(), stamp, cache);
        if (compiled.isEmpty()) throw plainJava(withClassPath(List.of()), app);
        CompiledSource source = compiled.get();
        ClassLoader loader = SourceLoader.install(file, source.root(), source.classes());
        String first = source.firstClass();
        String name = file.getFileName().toString();
        String likeFile = first.substring(0, first.lastIndexOf('.') + 1)
                + name.substring(0, name.length() - SOURCE_ENDING.length());
        try {
            return mainOf(first, loader);
        } catch (LaunchFailure noMain) {
            if (!source.classes().containsKey(likeFile.replace('.', '/') + ".class")) throw noMain;
            return mainOf(likeFile, loader);
        }
    }

    private Optional<String> stamp() {
        try {
            return new PathFiles(path.program()).stamp(path.libraries());
        } catch (IOException changingOrTooMany) {
            return Optional.empty();
        }
    }

    /** Remembers the answer, because a fat jar has tens of thousands of files. */
    private boolean overlaps(Optional<String> stamp) {
        String subject = "overlap of "
                + path.program().stream().map(Path::toAbsolutePath).toList();
        Optional<byte[]> known = stamp.flatMap(inputs -> cache.read(subject, inputs));
        if (known.isPresent()) return known.get()[0] == 1;
        boolean exists = Overlap.exists(path);
        stamp.ifPresent(inputs -> cache.write(subject, inputs, new byte[] {(byte) (exists ? 1 : 0)}));
        return exists;
    }

    private static MainMethod mainOf(String name, ClassLoader loader) throws LaunchFailure {
        try {
            return MainMethod.of(Class.forName(name, false, loader));
        } catch (ClassNotFoundException missing) {
            throw new LaunchFailure("The class path has no class " + name + ". Name its jar or folder with -cp");
        } catch (NoSuchMethodException noMain) {
            throw new LaunchFailure(String.valueOf(noMain.getMessage()));
        } catch (LinkageError unfit) {
            throw new LaunchFailure("Class %s cannot be loaded: %s. Check its name and -cp".formatted(name, unfit));
        }
    }

    private List<String> withClassPath(List<String> moreOptions) {
        var all = new ArrayList<>(moreOptions);
        all.addAll(List.of("-cp", path.programFirst()));
        return all;
    }

    private LaunchFailure plainJava(List<String> moreOptions, String target) throws Throwable {
        var command = new ArrayList<>(options);
        command.addAll(moreOptions);
        command.add(target);
        command.addAll(arguments);
        return PlainJava.exec(command);
    }
}
