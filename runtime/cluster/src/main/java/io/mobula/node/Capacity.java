package io.mobula.node;

import io.mobula.api.resource.Resources;
import io.mobula.config.MobulaConfig;
import io.mobula.config.NodeConfig;
import io.mobula.core.control.ExecutorLabels;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Selector;
import io.mobula.gpu.MachineGpus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Computes the resources that a node offers to tasks and actors. Labels count as resources that never run out. */
final class Capacity {
    private Capacity() {}

    /** Adds the GPUs that were found, and their type, to the settings of a node and its executors. */
    static MobulaConfig withGpus(MobulaConfig config, MachineGpus gpus) {
        if (gpus.count() == 0) return config;
        return config.withDefaults(
                Map.of(Resources.GPU, (double) gpus.count()),
                gpus.type().map(type -> Map.of(MachineGpus.TYPE_LABEL, type)).orElse(Map.of()));
    }

    /** The process of a bundle has the labels of its node, because the bundle may ask for them. */
    static Demand ofBundle(Demand resources, Demand ofNode) {
        Stream<Demand.Amount> labels = ofNode.amounts().stream().filter(one -> Selector.isSelector(one.resource()));
        return new Demand(Stream.concat(resources.amounts().stream(), labels)
                .sorted(Comparator.comparing(Demand.Amount::resource))
                .toList());
    }

    static Demand of(NodeConfig config) {
        var amounts = new TreeMap<String, Double>(config.resources());
        amounts.put("cpu", config.cpus());
        amounts.put("memory", (double) config.memoryBytes());
        var list = new ArrayList<Demand.Amount>();
        for (Map.Entry<String, Double> amount : amounts.entrySet()) {
            list.add(new Demand.Amount(amount.getKey(), Math.round(amount.getValue() * Demand.UNIT)));
        }
        var labels = new TreeMap<>(config.labels());
        labels.put(Selector.NODE, config.name()); // overrides a configured label
        list.add(new Demand.Amount(ExecutorLabels.PER_JOB, Selector.PLENTY));
        labels.forEach((key, value) -> list.add(new Demand.Amount(Selector.label(key, value), Selector.PLENTY)));
        list.sort(Comparator.comparing(Demand.Amount::resource));
        return new Demand(list);
    }
}
