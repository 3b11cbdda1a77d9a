package io.mobula.run.refresh;

import io.mobula.run.asset.AssetAddress;
import io.mobula.run.asset.AssetReader;
import io.mobula.run.asset.Staleness;
import io.mobula.run.asset.StoredVersion;
import io.mobula.run.log.StepReads;
import io.mobula.run.partition.StoredPartition;
import io.mobula.run.view.Words;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One step of a registered workflow, for one partition. It needs one run.
 *
 * @param assets those of its assets that the refresh needs
 * @param after the ids of the jobs that make its inputs
 */
public record RefreshJob(
        String workflow, String step, Optional<StoredPartition> partition, Set<String> assets, Set<String> after) {
    /** The same in all refreshes. */
    public String id() {
        return AssetAddress.of(workflow + "/" + step, partition);
    }

    List<String> addresses() {
        return assets.stream().map(asset -> AssetAddress.of(asset, partition)).toList();
    }

    /** Whether one of its assets is missing, or is stale for another reason than a stale input. */
    public boolean isDue(AssetReader reader) {
        return addresses().stream()
                .anyMatch(address -> reader.current(address)
                        .map(made -> !Staleness.own(made, reader).isEmpty())
                        .orElse(true));
    }

    /** Whether a file has changed that its last run may have changed itself. Then the next run may leave it due too. */
    public boolean mayStayDue(AssetReader reader) {
        return addresses().stream()
                .flatMap(address -> reader.current(address).flatMap(StoredVersion::producer).stream())
                .filter(step -> !step.changedReads().isEmpty())
                .flatMap(step -> step.reads().orElse(StepReads.NONE).reads().stream())
                .anyMatch(read -> read.isEdited() || read.kind() == StepReads.Kind.READ_BACK);
    }

    /** Why it is due, in words. */
    public List<String> reasons(AssetReader reader) {
        return addresses().stream()
                .flatMap(address -> reader.current(address)
                        .map(made ->
                                Staleness.describe(
                                        Staleness.own(made, reader),
                                        made.maxAge().map(Words::time))
                                        .stream())
                        .orElse(Stream.of("it is missing")))
                .distinct()
                .toList();
    }

    /** The words of {@code mobula preview} for a job that has no obstacle. */
    public static String action(List<String> reasons) {
        return reasons.isEmpty() ? "make if its inputs change" : "make: " + String.join("; ", reasons);
    }

    @Override
    public String toString() {
        return addresses().stream().map(AssetAddress::describe).collect(Collectors.joining(", "));
    }
}
