package io.mobula.run.exec;

import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepKind;
import io.mobula.run.partition.InputMapping;
import io.mobula.run.partition.PartitionSet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The assets that a task declares.
 *
 * @param sources the earlier steps of a graph whose assets are inputs of this one, as keys of {@link RunAssets}
 * @param check present if the task is a check
 * @param mappings those of the inputs that do not have the default one
 * @param sourceMappings those with which the sources read their assets
 */
public record TaskAssets(
        List<Output> produces,
        List<String> reads,
        List<String> sources,
        Optional<Check> check,
        Map<String, InputMapping> mappings,
        Map<String, InputMapping> sourceMappings) {
    public static final TaskAssets NONE =
            new TaskAssets(List.of(), List.of(), List.of(), Optional.empty(), Map.of(), Map.of());

    /** Follows the path of a step in the path of the entry with the versions that it has read. */
    public static final String READ = "!read";

    /** Follows the path of a step in the path of the entry with the versions that it has made. */
    public static final String MADE = "!made";

    /**
     * An asset that the task produces.
     *
     * @param code the version of the task's code, with all of its projects. It decides if {@link
     *     io.mobula.run.asset.ProducerFacts#reached} is not known
     * @param settings a digest of the stated version of the code, and of the rules for partitions
     */
    public record Output(
            String name,
            Optional<Duration> maxAge,
            boolean isNewEachTime,
            String code,
            Optional<PartitionSet> partitions,
            String settings) {}

    /** The check of an asset that a task performs. */
    public record Check(String asset, String name, boolean isBlocking) {}

    boolean isEmpty() {
        return produces.isEmpty() && reads.isEmpty() && check.isEmpty();
    }

    /** The version of each asset in an entry about the inputs or the outputs of a step; empty for other steps. */
    public static Optional<Map<String, String>> versionsIn(RunEvent.Began entry) {
        boolean isEntry = entry.step().kind() == StepKind.VALUE
                && (entry.path().endsWith(READ) || entry.path().endsWith(MADE));
        return isEntry ? Optional.of(new TreeMap<>(entry.step().assetVersions())) : Optional.empty();
    }
}
