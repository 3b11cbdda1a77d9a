package io.mobula.workflow.file.ml;

import static io.mobula.workflow.file.StepSetting.Type.NUMBER;
import static io.mobula.workflow.file.StepSetting.Type.SIZE;
import static io.mobula.workflow.file.StepSetting.Type.TEXT;
import static io.mobula.yaml.Mistake.quote;

import io.mobula.api.resource.Resources;
import io.mobula.workflow.file.StepSetting;
import io.mobula.workflow.file.spi.StepSource;
import io.mobula.workflow.file.spi.TaskPlan;
import io.mobula.yaml.YamlNode;
import java.util.HashSet;
import java.util.Map;
import java.util.stream.Stream;

/** Reads the resources of each of the workers that a step starts: its ranks, trials or actors. */
final class WorkerResources {
    private WorkerResources() {}

    /** These settings, followed by those of the resources. */
    static StepSetting[] after(StepSetting... own) {
        return Stream.concat(
                        Stream.of(own),
                        Stream.of(
                                StepSetting.of("cpus", NUMBER, "For each worker. Default: 1.")
                                        .literal()
                                        .optional(),
                                StepSetting.of("gpus", NUMBER, "For each worker.")
                                        .literal()
                                        .optional(),
                                StepSetting.of("memory", SIZE, "For each worker.")
                                        .optional(),
                                StepSetting.of("resources", TEXT, "Further amounts for each worker.")
                                        .literal()
                                        .map()
                                        .optional()))
                .toArray(StepSetting[]::new);
    }

    /** Refuses resources of a step that only waits for its workers. */
    static void refuseBeside(StepSource step, String worker) {
        for (String key : TaskPlan.RESOURCE_KEYS)
            step.node()
                    .find(key)
                    .ifPresent(node -> step.problems()
                            .add(node.mistake(quote(key) + " belongs to each " + worker + ". Indent it below "
                                    + quote(step.field().key().text()))));
    }

    /** One CPU, unless the mapping says otherwise. */
    static Resources read(YamlNode node) {
        Resources all = Resources.cpus(1);
        var named = new HashSet<String>();
        for (String key : TaskPlan.RESOURCE_KEYS) {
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
                    throw value.mistake(quote(amount.getKey()) + " has two amounts. Remove one of them");
                all = all.and(amount.getKey(), amount.getValue());
            }
        }
        return all;
    }
}
