package io.mobula.workflow.file;

import io.mobula.workflow.file.loaded.FileJars;
import io.mobula.yaml.ClassPath;
import io.mobula.yaml.Mistake;
import io.mobula.yaml.YamlNode;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/** Finds the classes that a file names. */
final class ProgramLoader {
    private final ClassLoader loader;
    private final Optional<FileJars> jars;
    private Class<?> owner = ProgramLoader.class;
    private Optional<StepKinds> kinds = Optional.empty();

    /** With the classes of a program. The key {@code class-path} has no effect. */
    ProgramLoader(ClassLoader loader) {
        this.loader = loader;
        this.jars = Optional.empty();
    }

    /** Adds the {@code class-path} of each file to the jars. */
    ProgramLoader(FileJars jars) {
        this.loader = jars.asLoader();
        this.jars = Optional.of(jars);
    }

    void addClassPath(YamlNode node, Path folder) {
        jars.ifPresent(all -> all.add(ClassPath.of(node, folder)));
        kinds = Optional.empty();
    }

    /** The kinds of step on the class path. Throws {@link IllegalArgumentException} if one is broken. */
    StepKinds kinds() {
        if (kinds.isEmpty()) kinds = Optional.of(StepKinds.of(loader));
        return kinds.get();
    }

    /** One of the {@link #kinds}, which a step uses. */
    StepKinds.Entry kind(String key) {
        StepKinds.Entry entry = Objects.requireNonNull(kinds().byKey().get(key));
        if (entry.work() instanceof StepKinds.Work.ByRun(StepKind kind)
                && !StepKinds.isOwn(kind)
                && (loader.equals(kind.getClass().getClassLoader()) || owner == ProgramLoader.class))
            owner = kind.getClass();
        return entry;
    }

    /** Runs work that looks for services, such as JDBC drivers, on this class path. */
    void asContext(Runnable work) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            work.run();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** Finds a class by its binary name, or by a name with a dot before a nested class. */
    Class<?> find(YamlNode name) {
        for (String binary = name.text(); ; ) {
            try {
                Class<?> found = Class.forName(binary, false, loader);
                if (loader.equals(found.getClassLoader())) owner = found;
                return found;
            } catch (ClassNotFoundException missing) {
                int dot = binary.lastIndexOf('.');
                if (dot < 0 || binary.length() > 1_000)
                    throw name.mistake("there is no class " + Mistake.quote(name.text()) + ". Check its package, and "
                            + (jars.isPresent() ? "name its jar in \"class-path\"" : "the program's class path"));
                binary = binary.substring(0, dot) + "$" + binary.substring(dot + 1);
            } catch (LinkageError broken) {
                throw name.mistake("the class cannot be loaded: " + broken);
            }
        }
    }

    /** A class whose loader finds all classes that were asked for. */
    Class<?> owner() {
        return owner;
    }
}
