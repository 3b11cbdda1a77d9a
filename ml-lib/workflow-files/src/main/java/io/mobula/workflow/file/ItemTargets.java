package io.mobula.workflow.file;

import io.mobula.api.spi.PrintableText;
import io.mobula.workflow.file.body.KindRecipe;
import io.mobula.workflow.file.body.Recipe;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Sources;
import io.mobula.workflow.file.expression.Template;
import io.mobula.workflow.graph.FileSteps;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the items of a {@code for-each} if two of them would write different data to one file with a step {@code s3}. It judges only
 * the targets and conditions that are known before the first item starts.
 *
 * @param item the name of the item in expressions
 * @param targets the file that each step writes, by the name of the step
 * @param sources the source of each of these files, if it is known before the first item starts
 * @param conditions by the name of the step: an item is judged only if all of them hold
 */
record ItemTargets(
        String item,
        Map<String, Expression> targets,
        Map<String, Expression> sources,
        Map<String, List<Expression>> conditions)
        implements FileSteps.ItemCheck {

    /**
     * The work of a step that writes a file.
     *
     * @param file its URL or path
     * @param source the content, or the file that the step copies
     */
    record Write(Expression file, Expression source) {}

    /** Empty unless it is a step {@code s3} that writes a file. */
    static Optional<Write> targetOf(String key, Recipe recipe) {
        if (!key.equals("s3") || !(recipe instanceof KindRecipe kind)) return Optional.empty();
        List<String> keys = kind.settings().keys();
        boolean isPut = keys.contains("put");
        int file = keys.indexOf(isPut ? "put" : "file");
        int source = keys.indexOf(!isPut ? "get" : keys.contains("file") ? "file" : "content");
        if (file < 0 || source < 0) return Optional.empty();
        List<Expression> values = kind.settings().parts();
        return Optional.of(new Write(values.get(file), values.get(source)));
    }

    /** Empty if no step has a target that can be judged. */
    static Optional<ItemTargets> of(String item, Map<String, Step> steps) {
        var all = new ItemTargets(item, new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        all.add("", steps, Set.of(), conditionsOf(steps.values().stream()), conditionsOf(withMembers(steps)));
        return all.targets.isEmpty() ? Optional.empty() : Optional.of(all);
    }

    /**
     * @param block the names of the blocks around the steps, each with a slash
     * @param outer the names of the item's steps that are visible around these
     * @param own the conditions for the targets of these steps
     * @param deeper the conditions for the targets within their blocks
     */
    private void add(
            String block, Map<String, Step> steps, Set<String> outer, List<Expression> own, List<Expression> deeper) {
        if (!Set.of(item).containsAll(Expression.reads(own))) return;
        var visible = new HashSet<>(outer);
        visible.addAll(steps.keySet());
        steps.forEach((name, step) -> {
            String path = block + name;
            if (!step.members().isEmpty()) add(path + "/", step.members(), visible, deeper, deeper);
            step.target().ifPresent(write -> {
                if (!Expression.reads(List.of(write.file())).contains(item)) return;
                knownParts(write.file(), item, visible).ifPresent(known -> targets.put(path, known));
                knownParts(write.source(), item, visible).ifPresent(known -> sources.put(path, known));
                conditions.put(path, own);
            });
        });
    }

    private static Stream<Step> withMembers(Map<String, Step> steps) {
        return steps.values().stream().flatMap(step -> Stream.concat(Stream.of(step), withMembers(step.members())));
    }

    private static List<Expression> conditionsOf(Stream<Step> steps) {
        return steps.flatMap(step -> step.when().stream()).toList();
    }

    /** The text, with "…" for each part that is the same for all items. Empty if more than the item lets it differ. */
    private static Optional<Expression> knownParts(Expression target, String item, Set<String> innerSteps) {
        Set<String> all = Expression.reads(List.of(target));
        if (all.stream().anyMatch(innerSteps::contains)) return Optional.empty();
        List<Expression> parts = Template.parts(target).stream()
                .map(part -> {
                    Set<String> reads = Expression.reads(List.of(part));
                    return reads.isEmpty() || reads.contains(item) ? part : new Expression.Literal("…");
                })
                .toList();
        return Expression.reads(parts).size() <= 1 ? Optional.of(new Expression.Text(parts)) : Optional.empty();
    }

    @Override
    public Optional<String> refusal(List<@Nullable Object> items) {
        for (var target : targets.entrySet()) {
            var writers = new HashMap<String, Integer>();
            for (int i = 0; i < items.size(); i++) {
                Optional<String> file = textOf(target.getKey(), target.getValue(), items.get(i));
                Integer first = file.isPresent() ? writers.putIfAbsent(file.get(), i) : null;
                if (first != null && !writeTheSame(target.getKey(), items.get(first), items.get(i)))
                    return Optional.of(PrintableText.of(
                            "items %d and %d would both write %s in %s, so one would be lost. Give each item its own file, for a listed folder with \"%s.path\". If the last item is meant to win, set \"concurrency: 1\""
                                    .formatted(first, i, file.orElseThrow(), target.getKey(), item)));
            }
        }
        return Optional.empty();
    }

    private boolean writeTheSame(String step, @Nullable Object one, @Nullable Object other) {
        if (Objects.deepEquals(one, other)) return true;
        Expression source = sources.get(step);
        if (source == null) return false;
        Optional<String> text = textOf(step, source, one);
        return text.isPresent() && text.equals(textOf(step, source, other));
    }

    /** Empty if the item is skipped, or does not fit the expressions: its own step reports that. */
    private Optional<String> textOf(String step, Expression target, @Nullable Object value) {
        Sources values = _ -> value;
        try {
            return conditions.getOrDefault(step, List.of()).stream().allMatch(condition -> condition.holds(values))
                    ? Optional.of(target.text(values))
                    : Optional.empty();
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
