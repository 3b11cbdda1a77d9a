package io.mobula.code;

import java.net.URL;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The snippets that have reached a job's class loader on a node. */
final class ReceivedSnippets implements Snippets {
    /** The versions of one class. */
    static final class Versions {
        final AtomicReference<SnippetClass> latest;

        /** The version that the loader has defined; null before that. */
        volatile @Nullable SnippetClass defined;

        Versions(SnippetClass first) {
            this.latest = new AtomicReference<>(first);
        }
    }

    private final String shell;
    private final ClassLoader loader;
    private final Map<String, Versions> classes = new ConcurrentHashMap<>();
    private final Map<Variable, SnippetVariable> variables = new ConcurrentHashMap<>();

    ReceivedSnippets(String shell, ClassLoader loader) {
        this.shell = shell;
        this.loader = loader;
    }

    @Override
    public String shell() {
        return shell;
    }

    @Override
    public ClassLoader loader() {
        return loader;
    }

    @Override
    public Optional<SnippetClass> find(String className) {
        return Optional.ofNullable(classes.get(className)).map(versions -> versions.latest.get());
    }

    @Override
    public Optional<Binding> read(Variable variable) {
        return Optional.ofNullable(variable(variable).binding());
    }

    @Override
    public void receive(SnippetClass type) {
        classes.computeIfAbsent(type.name(), _ -> new Versions(type))
                .latest
                .updateAndGet(known -> type.version() > known.version() ? type : known);
    }

    @Override
    public void receive(Variable variable, Binding binding) {
        variable(variable).bind(binding);
    }

    SnippetVariable variable(Variable variable) {
        return variables.computeIfAbsent(variable, _ -> new SnippetVariable(variable.name()));
    }

    Versions versions(Class<?> type) {
        return Objects.requireNonNull(classes.get(type.getName()));
    }

    /** The class file that the loader must define for this name. */
    byte[] toDefine(String className) throws ClassNotFoundException {
        Versions versions = classes.get(className);
        if (versions == null) throw new ClassNotFoundException(className);
        SnippetClass latest = versions.latest.get();
        versions.defined = latest;
        return new SnippetRewriter(loader, latest).redefinable();
    }

    /** The class file with this path as jshell compiled it; null if there is none. */
    @Nullable
    URL resource(String path) {
        Optional<SnippetClass> type = find(path.replaceFirst("\\.class$", "").replace('/', '.'));
        return type.isEmpty() ? null : MemoryUrl.of("jshell", path, type.get().bytes());
    }
}
