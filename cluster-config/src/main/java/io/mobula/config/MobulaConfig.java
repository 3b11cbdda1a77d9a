package io.mobula.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The complete configuration of a process. All values have been checked.
 *
 * <p>{@code reference.conf} and {@code docs/configuration.md} describe each setting with its unit and its default.
 *
 * @param notes notes for the user about sizes whose unit is often misunderstood, such as GB
 * @param sources the sources of this configuration, for the processes that this one starts
 */
public record MobulaConfig(
        ClusterConfig cluster,
        NodeConfig node,
        ExecutorConfig executor,
        ControlConfig control,
        CallConfig call,
        StoreConfig store,
        DriverConfig driver,
        PlacementConfig placement,
        TaskConfig task,
        CodeConfig code,
        DurableConfig durable,
        JobsConfig jobs,
        TlsConfig tls,
        ApiConfig api,
        MonitoringConfig monitoring,
        List<String> notes,
        ConfigSources sources) {

    /** Reads and checks the sources for the machine this JVM runs on; throws {@link ConfigInvalidException} with every problem found. */
    public static MobulaConfig load(ConfigSources sources) {
        return ConfigLoader.load(sources, Machine.local());
    }

    /** A copy whose node also has these resources and labels, unless they are set. Its {@link #sources} have them too. */
    public MobulaConfig withDefaults(Map<String, Double> resources, Map<String, String> labels) {
        var overrides = new ArrayList<>(sources.overrides());
        var full = new NodeConfig(
                node.name(),
                node.host(),
                node.port(),
                node.portRange(),
                node.unixSocket(),
                node.dataDir(),
                node.cpus(),
                node.memoryBytes(),
                node.heapBytes(),
                node.flags(),
                filled("node.resources.", node.resources(), resources, overrides),
                filled("node.labels.", node.labels(), labels, overrides),
                node.terminationGrace());
        return new MobulaConfig(
                cluster,
                full,
                executor,
                control,
                call,
                store,
                driver,
                placement,
                task,
                code,
                durable,
                jobs,
                tls,
                api,
                monitoring,
                notes,
                sources.withOverrides(overrides));
    }

    private static <V> Map<String, V> filled(
            String section, Map<String, V> set, Map<String, V> defaults, List<String> overrides) {
        var all = new TreeMap<>(set);
        defaults.forEach((name, value) -> {
            if (all.putIfAbsent(name, value) == null) overrides.add(section + name + "=" + value);
        });
        return all;
    }
}
