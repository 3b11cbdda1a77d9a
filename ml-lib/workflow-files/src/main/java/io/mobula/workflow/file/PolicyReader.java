package io.mobula.workflow.file;

import io.mobula.api.Fn;
import io.mobula.api.Priority;
import io.mobula.api.Retry;
import io.mobula.api.resource.Resources;
import io.mobula.run.exec.TaskOptions;
import io.mobula.workflow.Cache;
import io.mobula.workflow.GraphPolicies;
import io.mobula.workflow.Policies;
import io.mobula.workflow.Pool;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.reading.Problems;
import io.mobula.workflow.file.reading.ValueReader;
import io.mobula.yaml.Mistake;
import io.mobula.yaml.YamlNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Reads the policies of a step. Each key is the name of a method of {@link Policies}. */
record PolicyReader(ValueReader values, ProgramLoader classes) {
    static final List<String> KEYS = List.of(
            "retry",
            "timeout",
            "deadline",
            "pool",
            "pool-key",
            "cpus",
            "gpus",
            "memory",
            "resources",
            "priority",
            "cache",
            "at-most-once");

    /** Returns options of the same class as it gets. */
    interface Change extends BiFunction<GraphPolicies<?>, Outs, GraphPolicies<?>> {}

    static final Change NO_CACHE = (options, _) -> (GraphPolicies<?>) options.noCache();

    /** The change for each of the keys that the mapping has. */
    Map<String, Change> read(YamlNode owner) {
        var changes = new TreeMap<String, Change>();
        for (String key : KEYS)
            values.problems().read(owner, key, node -> change(key, node)).ifPresent(change -> changes.put(key, change));
        return changes;
    }

    private Change change(String key, YamlNode node) {
        return switch (key) {
            case "retry" -> set(retry(node), Policies::retry);
            case "timeout" -> set(node.duration(), Policies::timeout);
            case "deadline" -> set(node.duration(), Policies::deadline);
            case "pool" -> pool(node);
            case "pool-key" -> poolKey(node);
            case "cpus" -> set(Resources.cpus(node.number()), Policies::resources);
            case "gpus" -> set(Resources.none().gpus(node.number()), Policies::resources);
            case "memory" -> set(node.size(), Policies::memory);
            case "resources" -> set(node.resources(), Policies::resources);
            case "priority" -> set(node.constant(Priority.class), Policies::priority);
            case "cache" -> cache(node);
            default -> set(node.flag(), (options, once) -> once ? options.atMostOnce() : options);
        };
    }

    static <T> Change set(T value, BiFunction<Policies<?>, T, Policies<?>> method) {
        return (options, _) -> (GraphPolicies<?>) method.apply(options, value);
    }

    private Retry retry(YamlNode node) {
        if (!node.isMapping()) return Retry.times(node.whole());
        Problems problems = values.problems();
        problems.allow(node, List.of("times", "delay", "factor", "jitter", "at-most", "on"));
        Retry usual = Retry.none();
        var on = new ArrayList<Class<? extends Throwable>>();
        problems.eachItem(node, "on", name -> on.add(exception(name)));
        return new Retry(
                node.get("times").whole(),
                on,
                problems.read(node, "delay", YamlNode::duration).orElse(usual.delay()),
                problems.read(node, "factor", YamlNode::number).orElse(usual.factor()),
                problems.read(node, "jitter", YamlNode::number).orElse(usual.jitter()),
                problems.read(node, "at-most", YamlNode::duration));
    }

    private Class<? extends Throwable> exception(YamlNode name) {
        if (name.text().equals("timeout")) return TimeoutException.class;
        Class<?> type = classes.find(name);
        if (Throwable.class.isAssignableFrom(type)) return type.asSubclass(Throwable.class);
        throw name.mistake(type.getName() + " is not an exception");
    }

    private Change poolKey(YamlNode node) {
        Expression key = values.withoutJoin().template(node).expression();
        if (!ValueReader.isConstant(key))
            return (options, outs) -> options.poolKey(outs.value(new Expression.Text(List.of(key))));
        String text = values.fixed(node);
        var _ = TaskOptions.ofPoolKey(text);
        return (options, _) -> options.poolKey(text);
    }

    private Change pool(YamlNode node) {
        Pool pool = poolSize(node);
        checkSize(node, pool);
        values.problems().pools().add(pool);
        Optional<YamlNode> perKey = node.isMapping() ? node.find("slots-per-key") : Optional.empty();
        if (perKey.isEmpty()) return (options, _) -> options.pool(pool);
        int count = perKey.get().whole();
        if (count < 1) throw perKey.get().mistake("a key needs at least 1 slot");
        return (options, _) -> options.pool(pool).slotsPerKey(count);
    }

    /** Of two numbers of slots, the smaller one holds. Rates have no such rule. */
    private void checkSize(YamlNode node, Pool pool) {
        List<Pool> others = values.problems().pools().stream()
                .filter(other -> other.name().equals(pool.name()) && !other.equals(pool))
                .toList();
        if (others.isEmpty()) return;
        Mistake mistake = node.mistake(
                "the pool " + Mistake.quote(pool.name())
                        + " has another size elsewhere in this workflow. Give it the same size everywhere; a name alone means 1 slot");
        if (others.stream().allMatch(other -> other.interval().equals(pool.interval())))
            values.problems().warn(mistake);
        else values.problems().addUnlessStored(mistake);
    }

    private Pool poolSize(YamlNode node) {
        if (!node.isMapping()) return Pool.mutex(values.fixed(node));
        values.problems().allow(node, List.of("name", "slots", "starts", "per", "slots-per-key"));
        node.exclude("slots", "starts");
        String name = values.fixed(node.get("name"));
        if (node.has("starts") || node.has("per"))
            return Pool.rate(name, node.get("starts").whole(), node.get("per").duration());
        return Pool.slots(name, node.get("slots").whole());
    }

    private Change cache(YamlNode node) {
        if (node.isSingle() && Boolean.FALSE.equals(node.typed())) return NO_CACHE;
        if (!node.isMapping()) return set(Cache.forTime(node.duration()), Policies::cache);
        values.problems().allow(node, List.of("for", "keys", "files"));
        Duration age = node.get("for").duration();
        var keys = new ArrayList<String>();
        values.problems().eachItem(node, "keys", key -> keys.add(values.fixed(key)));
        var cache = new Cache(age, keys);
        var files = new ArrayList<Change>();
        values.problems().eachItem(node, "files", file -> files.add(cachedFile(file)));
        return (options, outs) -> {
            var all = (GraphPolicies<?>) options.cache(cache);
            for (Change file : files) all = file.apply(all, outs);
            return all;
        };
    }

    private Change cachedFile(YamlNode node) {
        Expression path = values.withoutJoin().template(node).expression();
        if (node.text().contains("*"))
            values.problems()
                    .warn(
                            node.mistake(
                                    "* is part of the name here, and no pattern. Name the folder, which stands for all its files"));
        if (!ValueReader.isConstant(path)) {
            var check = new AbsolutePaths("It comes from " + node.text() + ": pass an absolute path there");
            return (options, outs) -> options.readsFile(outs.value(path).map(check));
        }
        String text = values.fixed(node);
        var _ = node.checked(
                () -> new AbsolutePaths("A file beside the workflow belongs in the step's own \"files\"").apply(text));
        return set(Path.of(text), Policies::readsFile);
    }

    /** Refuses a relative path, because a program runs in a new folder, where it would name another file. */
    private record AbsolutePaths(String remedy) implements Fn<@Nullable Object, List<String>> {
        @Override
        public List<String> apply(@Nullable Object value) {
            List<String> paths = TaskOptions.ofFiles(value).files();
            for (String path : paths)
                if (!Path.of(path).isAbsolute())
                    throw new IllegalArgumentException(
                            "the path \"" + path + "\" under \"cache\" must be absolute. " + remedy);
            return paths;
        }
    }
}
