package io.mobula.workflow.file;

import io.mobula.api.Fn;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.BodyCode;
import io.mobula.api.spi.CodeHash;
import io.mobula.workflow.Asset;
import io.mobula.workflow.file.body.PythonTableRecipe;
import io.mobula.workflow.file.body.Recipe;
import io.mobula.workflow.file.body.TableRecipe;
import io.mobula.workflow.file.expression.Shape;
import io.mobula.workflow.spi.TableStep;
import io.mobula.yaml.YamlNode;
import java.lang.invoke.MethodHandleInfo;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads a step {@code table}. Its texts are fixed, so no value of a run can become SQL. */
record TableReader(FileContext file, ValueReader values) {
    private static final List<String> KEYS = List.of(
            "read",
            "join",
            "add",
            "where",
            "map",
            "actors",
            "batch",
            "group-by",
            "compute",
            "select",
            "distinct",
            "sort");
    /** The further keys of a {@code map} in Python. */
    private static final List<String> PYTHON_KEYS = Stream.concat(
                    Stream.of("with", "columns"), WorkerResources.KEYS.stream())
            .toList();

    private static final int DEFAULT_BATCH = 64;

    private enum JoinKind {
        INNER,
        LEFT
    }

    Step read(YamlNode node, StepOptions options) {
        Problems problems = values.problems();
        problems.allow(node, Stream.concat(KEYS.stream(), PYTHON_KEYS.stream()).toList());
        boolean isPython =
                node.find("map").filter(name -> name.text().contains(":")).isPresent();
        for (String key : PYTHON_KEYS)
            if (!isPython && node.has(key))
                problems.add(
                        node.get(key).mistake("\"" + key + "\" needs a Python class, as in \"map: module:Class\""));
        if (!file.reader().hasCatalog())
            throw node.mistake(
                    "a table step needs a \"catalog\" that says where its assets are, such as \"catalog: {store: store}\"");
        if (options.assets().produces().size() != 1)
            throw node.mistake("a table step writes one asset. Name it with \"produces\"");
        Map.of("actors", "map", "batch", "map", "group-by", "compute").forEach((key, needed) -> {
            if (node.has(key) && !node.has(needed))
                problems.add(node.get(key).mistake("\"" + key + "\" needs \"" + needed + "\""));
        });
        var joins = new ArrayList<TableStep.Join>();
        for (YamlNode join : node.find("join")
                .map(all -> all.isMapping() ? List.of(all) : all.items())
                .orElse(List.of())) problems.check(() -> joins.add(join(join)));
        var step = new TableStep(
                asset(node.get("read")),
                joins,
                node.find("add").map(this::textMap).orElse(Map.of()),
                node.find("where").map(this::condition),
                isPython ? Optional.empty() : problems.read(node, "map", name -> mapper(name, node)),
                node.find("compute").map(columns -> new TableStep.Group(texts(node, "group-by"), textMap(columns))),
                texts(node, "select"),
                node.find("distinct").map(YamlNode::flag).orElse(false),
                texts(node, "sort"),
                options.assets().produces().getFirst().name());
        var reads = new TreeSet<>(options.assets().reads());
        reads.add(step.read());
        joins.forEach(join -> reads.add(join.asset()));
        var all = new StepOptions(
                options.name(),
                options.start(),
                options.policies(),
                options.assets().reading(List.copyOf(reads)));
        return StepReader.task(all, node, isPython ? python(step, node) : new TableRecipe(step), Shape.NUMBER);
    }

    private Recipe python(TableStep step, YamlNode node) {
        Map<String, String> columns = node.find("columns").map(this::textMap).orElse(Map.of());
        if (columns.isEmpty())
            throw node.get("map")
                    .mistake("name the columns that it returns, as in \"columns: {id: BIGINT, score: DOUBLE}\"");
        var pool = new TableStep.PythonPool(
                List.copyOf(columns.keySet()),
                List.copyOf(columns.values()),
                count(node, "actors").orElse(1),
                count(node, "batch").orElse(DEFAULT_BATCH),
                WorkerResources.read(node));
        return new PythonTableRecipe(
                step,
                pool,
                file.python(node),
                file.pythonTarget(node.get("map")),
                new PythonReader(file, values).arguments(node));
    }

    private String condition(YamlNode node) {
        if (node.isSingle() && node.text().matches("(?s).*\\$\\{\\{\\s*partition\\b.*"))
            throw node.mistake(
                    "SQL gets the partition as $partition, $partition_start and $partition_end, without quotes,"
                            + " such as \"day = $partition\"");
        return values.fixed(node);
    }

    private TableStep.Join join(YamlNode node) {
        node.allow(List.of("asset", "on", "kind", "drop"));
        var on = new LinkedHashMap<String, String>();
        if (node.get("on").isMapping()) on.putAll(textMap(node.get("on")));
        else texts(node, "on").forEach(column -> on.put(column, column));
        if (on.isEmpty()) throw node.get("on").mistake("a join needs at least one column");
        boolean isLeft = node.find("kind")
                .filter(kind -> kind.constant(JoinKind.class) == JoinKind.LEFT)
                .isPresent();
        return new TableStep.Join(asset(node.get("asset")), on, isLeft, texts(node, "drop"));
    }

    private TableStep.Mapper mapper(YamlNode name, YamlNode table) {
        Class<?> type = file.reader().classes().find(name);
        List<Class<?>> rows = Arrays.stream(type.getGenericInterfaces())
                .flatMap(implemented -> arguments(implemented, Fn.class).stream())
                .flatMap(list -> arguments(list, List.class).stream())
                .filter(row -> row instanceof Class<?> simple && simple.isRecord())
                .<Class<?>>map(row -> (Class<?>) row)
                .toList();
        if (rows.size() != 2
                || Arrays.stream(type.getDeclaredConstructors()).noneMatch(one -> one.getParameterCount() == 0))
            throw name.mistake(
                    type.getName()
                            + " must implement io.mobula.api.Fn<List<IN>, List<OUT>> for two records, and have a constructor without parameters");
        var code = new BodyCode(
                type.getName().replace('.', '/'),
                "apply",
                "(Ljava/lang/Object;)Ljava/lang/Object;",
                MethodHandleInfo.REF_invokeVirtual);
        long hash = CodeHash.of(Body.of(code, new Object[0], type.getClassLoader()));
        return new TableStep.Mapper(
                type,
                rows.get(0),
                rows.get(1),
                hash,
                count(table, "actors").orElse(1),
                count(table, "batch").orElse(DEFAULT_BATCH));
    }

    private static List<Type> arguments(Type type, Class<?> raw) {
        return type instanceof ParameterizedType generic && generic.getRawType() == raw
                ? List.of(generic.getActualTypeArguments())
                : List.of();
    }

    private static Optional<Integer> count(YamlNode table, String key) {
        return table.find(key).map(node -> {
            if (node.whole() < 1) throw node.mistake("\"" + key + "\" must be at least 1");
            return node.whole();
        });
    }

    private String asset(YamlNode node) {
        return node.checked(() -> Asset.named(values.fixed(node)).name());
    }

    private List<String> texts(YamlNode owner, String key) {
        return owner.find(key).map(YamlNode::items).orElse(List.of()).stream()
                .map(values::fixed)
                .toList();
    }

    private Map<String, String> textMap(YamlNode node) {
        var texts = new LinkedHashMap<String, String>();
        node.fields().forEach(field -> texts.put(field.key().text(), values.fixed(field.value())));
        return texts;
    }
}
