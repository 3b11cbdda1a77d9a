package io.mobula.workflow.file;

import io.mobula.api.resource.Resources;
import io.mobula.yaml.YamlNode;
import java.util.List;
import java.util.Map;

/** Reads the resources of each of the workers that a step starts: its ranks, trials or actors. */
final class WorkerResources {
    static final List<String> KEYS = List.of("cpus", "gpus", "memory", "resources");

    private WorkerResources() {}

    /** One CPU, unless the mapping says otherwise. */
    static Resources read(YamlNode node) {
        Resources all = Resources.cpus(1);
        for (String key : KEYS) {
            if (!node.has(key)) continue;
            YamlNode value = node.get(key);
            Resources given = value.checked(() -> switch (key) {
                case "cpus" -> Resources.cpus(value.number());
                case "gpus" -> Resources.none().gpus(value.number());
                case "memory" -> Resources.none().memory(value.size());
                default -> value.resources();
            });
            for (Map.Entry<String, Double> amount : given.amounts().entrySet())
                all = all.and(amount.getKey(), amount.getValue());
        }
        return all;
    }
}
