package io.mobula.workflow.file;

import io.mobula.workflow.file.expression.Checked;
import io.mobula.workflow.file.expression.FileZone;
import io.mobula.workflow.file.expression.Names;
import io.mobula.workflow.file.expression.Template;
import io.mobula.workflow.file.reading.Problems;
import io.mobula.workflow.file.reading.ValueReader;
import io.mobula.workflow.file.reading.VisibleNames;
import io.mobula.yaml.Mistake;
import io.mobula.yaml.YamlNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Sorts the steps of a group so that each comes after those that it names, and otherwise by name. So the order in the
 * file has no effect.
 */
final class StepOrder {
    /** The keys whose values are groups of steps. */
    private static final List<String> GROUPS = List.of("steps", "on-failure", "finally", "default");

    private static final int MOST_SHOWN = 12;

    /** For each step that has no position yet: the steps that it still waits for. */
    private final SortedMap<String, Set<String>> waiting = new TreeMap<>();

    private final Map<String, List<String>> dependents = new HashMap<>();
    private final TreeSet<String> ready = new TreeSet<>();
    private final List<String> sorted = new ArrayList<>();

    /** Reports cycles. Their steps are sorted as if one dependency were missing. */
    StepOrder(Map<String, YamlNode.Field> steps, AssetOrder assets, Problems problems) {
        steps.forEach((name, step) -> {
            var named = new TreeSet<>(assets.before(step));
            addAwaited(step.value(), named);
            addRead(step.value(), named);
            named.retainAll(steps.keySet());
            if (namesInside(step.value()).contains(name)) named.remove(name); // reported as a repeated name
            named.forEach(earlier ->
                    dependents.computeIfAbsent(earlier, _ -> new ArrayList<>()).add(name));
            waiting.put(name, named);
            if (named.isEmpty()) ready.add(name);
        });
        while (!waiting.isEmpty()) {
            if (ready.isEmpty()) breakCycle(steps, problems);
            String next = ready.removeFirst();
            waiting.remove(next);
            sorted.add(next);
            for (String later : dependents.getOrDefault(next, List.of()))
                if (waiting.containsKey(later)
                        && waiting.get(later).remove(next)
                        && waiting.get(later).isEmpty()) ready.add(later);
        }
    }

    List<String> sorted() {
        return sorted;
    }

    /** The steps that no other step of the group names. */
    List<String> last() {
        return sorted.stream().filter(name -> !dependents.containsKey(name)).toList();
    }

    private void breakCycle(Map<String, YamlNode.Field> steps, Problems problems) {
        SequencedSet<String> path = new LinkedHashSet<>();
        String step = waiting.firstKey();
        while (path.add(step))
            step = Objects.requireNonNull(waiting.get(step)).iterator().next();
        while (!path.getFirst().equals(step)) path.removeFirst();
        String cycle = String.join(" -> ", path.stream().limit(MOST_SHOWN).toList())
                + (path.size() > MOST_SHOWN ? " -> … -> " : " -> ")
                + step;
        problems.add(Objects.requireNonNull(steps.get(step))
                .key()
                .mistake("these steps wait for each other: " + cycle + ". Remove a reference or an \"after\""));
        ready.add(step);
    }

    /** The names of all steps within a step or a file, at any depth. */
    static Set<String> namesInside(YamlNode owner) {
        var names = new TreeSet<String>();
        for (YamlNode.Field step : innerSteps(owner)) {
            names.add(step.key().text());
            names.addAll(namesInside(step.value()));
        }
        return names;
    }

    static List<YamlNode.Field> innerSteps(YamlNode owner) {
        if (!owner.isMapping()) return List.of();
        Stream<YamlNode> cases = owner.find("cases").filter(YamlNode::isMapping).stream()
                .flatMap(all -> all.fields().stream())
                .map(YamlNode.Field::value);
        return Stream.concat(GROUPS.stream().flatMap(key -> owner.find(key).stream()), cases)
                .filter(YamlNode::isMapping)
                .flatMap(group -> group.fields().stream())
                .toList();
    }

    private static void addAwaited(YamlNode step, Set<String> names) {
        if (step.isMapping() && step.has("after") && !step.get("after").isMapping())
            for (YamlNode name : step.get("after").items()) if (name.isSingle()) names.add(name.text());
        for (YamlNode.Field inner : innerSteps(step)) addAwaited(inner.value(), names);
    }

    private static void addRead(YamlNode node, Set<String> steps) {
        if (node.isMapping()) {
            for (YamlNode.Field field : node.fields()) addRead(field.value(), steps);
        } else if (!node.isSingle()) {
            for (YamlNode item : node.items()) addRead(item, steps);
        } else {
            try {
                var _ = Template.parse(node, new Collector(steps));
            } catch (Mistake later) {
                // The reader of the step reports it.
            }
        }
    }

    /** Accepts every name, and notes those of steps. */
    private record Collector(Set<String> steps) implements Names {
        @Override
        public Checked resolve(String name) {
            if (name.startsWith(VisibleNames.STEPS)) steps.add(name.substring(VisibleNames.STEPS.length()));
            return Checked.read(name, ValueReader.UNKNOWN.shape());
        }

        @Override
        public FileZone zone() {
            return FileZone.NONE;
        }
    }
}
