package io.mobula.python.serve;

import io.mobula.python.PythonException;
import io.mobula.python.PythonModel;
import io.mobula.python.project.MappingKeys;
import io.mobula.python.project.ProjectKey;
import io.mobula.python.project.ProjectSource;
import io.mobula.python.project.Targets;
import io.mobula.python.serve.PythonRoute.Style;
import io.mobula.serve.Deployment;
import io.mobula.serve.spi.EntryReader;
import io.mobula.yaml.YamlNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the entries of a file of deployments that have the key {@code python}. */
public final class PythonEntries implements EntryReader<PythonModel> {
    /** While it is bound, a file has this project in place of its folder. */
    public static final ScopedValue<ProjectSource> PROJECT = ScopedValue.newInstance();

    private record RouteKind(String key, String httpMethod, Style style) {}

    private static final List<RouteKind> ROUTES = List.of(
            new RouteKind("get", "GET", Style.SINGLE),
            new RouteKind("get-stream", "GET", Style.STREAM),
            new RouteKind("post", "POST", Style.SINGLE),
            new RouteKind("post-batched", "POST", Style.BATCH),
            new RouteKind("post-stream", "POST", Style.STREAM),
            new RouteKind("route", PythonRoute.WHOLE, Style.SINGLE),
            new RouteKind("route-stream", PythonRoute.WHOLE, Style.STREAM));

    /** The project of the file; null until an entry needs it. */
    private @Nullable ProjectSource source;

    @Override
    public Class<PythonModel> type() {
        return PythonModel.class;
    }

    @Override
    public List<String> fileKeys() {
        return List.of("python");
    }

    @Override
    public List<String> entryKeys() {
        return Stream.concat(
                        Stream.of("python", "with", "model"), ROUTES.stream().map(RouteKind::key))
                .toList();
    }

    @Override
    public boolean claims(YamlNode entry) {
        return entry.has("python");
    }

    @Override
    public Entry<PythonModel> read(Deployment<PythonModel> options, YamlNode entry, YamlNode file, Path folder) {
        Deployment<PythonModel> deployment = options;
        var routes = new ArrayList<PythonRoute>();
        for (RouteKind kind : ROUTES) {
            for (YamlNode.Field field : fields(entry, kind.key)) {
                var route = new PythonRoute(
                        kind.httpMethod,
                        field.key().text(),
                        kind.style,
                        field.value().text());
                Deployment<PythonModel> before = deployment;
                deployment = field.key().checked(() -> route.addTo(before));
                routes.add(route);
            }
        }
        var arguments = new LinkedHashMap<String, @Nullable Object>();
        for (YamlNode.Field field : fields(entry, "with")) {
            MappingKeys.check(field.value());
            arguments.put(field.key().text(), field.value().data());
        }
        Optional<Path> model =
                modelPath(entry).map(path -> folder.resolve(path.text()).normalize());
        Optional<RunCheckpoint> checkpoint =
                entry.find("model").filter(YamlNode::isMapping).map(RunCheckpoint::read);
        if (entry.has("model") && checkpoint.isEmpty()) {
            YamlNode node = entry.get("model");
            Deployment<PythonModel> before = deployment;
            deployment = node.checked(() -> model.isPresent() ? before.file(model.get()) : before.model(node.text()));
        }
        YamlNode target = entry.get("python");
        if (target.text().equals(MlflowEntry.WORD)) {
            if (routes.isEmpty()) {
                routes.add(MlflowEntry.USUAL_ROUTE);
                deployment = MlflowEntry.USUAL_ROUTE.addTo(deployment);
            }
            var interpreter =
                    ProjectKey.read(file.find("python")).interpreter().map(name -> ProjectKey.locate(name, folder));
            var mlflow = new MlflowEntry(entry, model, interpreter, routes);
            return new Entry<>(deployment, (ready, _) -> mlflow.deploy(ready), Optional.empty());
        }
        ProjectSource code = source(target, file, folder);
        ReplicaPlan plan = ReplicaPlan.of(code, Targets.checked(target, code::files), arguments, model, routes);
        return new Entry<>(
                deployment,
                (ready, mobula) ->
                        checkpoint.isPresent() ? checkpoint.get().deploy(plan, ready, mobula) : plan.deploy(ready),
                Optional.of(code.codeVersion()));
    }

    @Override
    public Optional<Path> neededFolder() {
        return source == null ? Optional.empty() : source.packed().neededFolder();
    }

    private static List<YamlNode.Field> fields(YamlNode entry, String key) {
        return entry.find(key).map(YamlNode::fields).orElse(List.of());
    }

    /** Empty if the entry has no model, or names a registered one or a run. */
    private static Optional<YamlNode> modelPath(YamlNode entry) {
        return entry.find("model")
                .filter(model -> !model.isMapping() && model.text().matches("\\.{0,2}/.*"));
    }

    private ProjectSource source(YamlNode place, YamlNode file, Path folder) {
        if (PROJECT.isBound()) return PROJECT.get();
        if (source != null) return source;
        YamlNode key = file.find("python").orElse(place);
        try {
            source = key.checked(() -> ProjectKey.read(file.find("python")).load(folder, models(file, folder)));
            return source;
        } catch (PythonException refused) {
            throw key.mistake(String.valueOf(refused.getMessage())).because(refused);
        }
    }

    /** The models of all entries. They may be large, and travel with their deployments instead of the project. */
    private static Set<Path> models(YamlNode file, Path folder) {
        return file.get("deployments").fields().stream()
                .flatMap(entry -> modelPath(entry.value()).stream())
                .map(path -> folder.resolve(path.text()).normalize())
                .filter(path -> !folder.normalize().startsWith(path))
                .collect(Collectors.toSet());
    }
}
