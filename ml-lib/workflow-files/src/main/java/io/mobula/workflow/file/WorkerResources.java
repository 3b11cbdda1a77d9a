package io.mobula.workflow.file;

import io.mobula.api.resource.Resources;
import io.mobula.workflow.Policies;
import io.mobula.yaml.Mistake;
import io.mobula.yaml.YamlNode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads the resources of each of the workers that a step starts: its ranks, trials or actors. */
final class WorkerResources {
    static final List<String> KEYS = List.of("cpus", "gpus", "memory", "resources");

    private WorkerResources() {}

    /**
     * The options of a step that only waits for its workers. It must not hold the resources that they need.
     *
     * @param owner ends the message about a resource of the step itself
     */
    static StepOptions leading(StepOptions options, YamlNode step, Problems problems, String owner) {
        for (String key : KEYS)
            if (step.has(key)) problems.add(step.get(key).mistake(Mistake.quote(key) + " belongs to " + owner));
        var policies = new TreeMap<>(options.policies());
        KEYS.forEach(policies::remove);
        policies.put("cpus", PolicyReader.set(Resources.cpus(0), Policies::resources));
        return new StepOptions(options.name(), options.start(), policies, options.assets());
    }

    /** One CPU, unless the mapping says otherwise. */
    static Resources read(YamlNode node) {
        Resources all = Resources.cpus(1);
        var named = new HashSet<String>();
        for (String key : KEYS) {
            if (!node.has(key)) continue;
            YamlNode value = node.get(key);
            Resources given = value.checked(() -> switch (key) {
                case "cpus" -> Resources.cpus(value.number());
                case "gpus" -> Resources.none().gpus(value.number());
                case "memory" -> Resources.none().memory(value.size());
                default -> value.resources();
            });
            for (Map.Entry<String, Double> amount : given.amounts().entrySet()) {
                if (!named.add(amount.getKey()))
                    throw value.mistake(Mistake.quote(amount.getKey()) + " has two amounts. Remove one of them");
                all = all.and(amount.getKey(), amount.getValue());
            }
        }
        return all;
    }
}
