package io.mobula.workflow.file.ml;

import io.mobula.api.Fn;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.BodyCode;
import io.mobula.api.spi.CodeHash;
import io.mobula.workflow.file.body.PythonTableRecipe;
import io.mobula.workflow.file.body.Recipe;
import io.mobula.workflow.file.reading.ValueReader;
import io.mobula.workflow.file.spi.StepSource;
import io.mobula.workflow.spi.TableStep;
import io.mobula.yaml.YamlNode;
import java.lang.invoke.MethodHandleInfo;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the {@code map} of a step {@code table}: a Java class or a Python class on a pool of actors. */
final class TableMappers {
    private static final int DEFAULT_BATCH = 64;

    private TableMappers() {}

    static Recipe python(TableStep step, StepSource source) {
        YamlNode node = source.main();
        ValueReader values = source.values();
        Map<String, String> columns = node.find("columns")
                .map(texts -> TableKind.textMap(values, texts))
                .orElse(Map.of());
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
                FileProject.of(source).get(node),
                FileProject.of(source).target(node.get("map")),
                Keywords.read(node, values));
    }

    static TableStep.Mapper java(YamlNode name, StepSource source) {
        YamlNode table = source.main();
        Class<?> type = source.file().findClass(name);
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
}
