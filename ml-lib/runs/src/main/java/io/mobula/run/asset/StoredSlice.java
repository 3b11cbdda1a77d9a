package io.mobula.run.asset;

import io.mobula.api.spi.RunStorage;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.StoredCause;
import io.mobula.run.partition.StoredPartition;
import io.mobula.run.record.RecordJournal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The part of a graph that a run executes; the public {@code Slice} explains the components. It is stored in the run's
 * cause, so a caller without the workflow's classes can set it.
 */
public record StoredSlice(List<String> upTo, List<String> from, List<String> only, boolean isMissingOnly) {
    public static final StoredSlice WHOLE = new StoredSlice(List.of(), List.of(), List.of(), false);

    public StoredSlice {
        upTo = sorted(upTo.stream().map(AssetTexts::checkAsset).toList());
        from = sorted(from.stream()
                .map(step -> AssetTexts.checkName("the path of a step", step))
                .toList());
        only = sorted(only.stream().map(AssetTexts::checkAsset).toList());
    }

    private static List<String> sorted(List<String> names) {
        return names.stream().distinct().sorted().toList();
    }

    /** The steps that make these assets. */
    public static StoredSlice only(List<String> assets) {
        return new StoredSlice(List.of(), List.of(), assets, false);
    }

    public static StoredSlice of(StoredCause cause) {
        return cause.slice()
                .map(part -> new StoredSlice(part.upTo(), part.from(), part.only(), part.isMissingOnly()))
                .orElse(WHOLE);
    }

    /**
     * Whether somebody has limited this run to a slice, so that its success is none of the whole workflow. The runs of a
     * refresh are slices too, but they are the usual way in which their workflows run.
     */
    public static boolean isChosenFor(String run, RunStorage storage) {
        return new RunFeed(RecordJournal.of(storage).monotonic())
                .start(run)
                .map(start -> StoredCause.of(start, storage))
                .filter(cause ->
                        cause.slice().isPresent() && !cause.details().containsKey(StoredPartition.ASSET_DETAIL))
                .isPresent();
    }

    public boolean isWhole() {
        return equals(WHOLE);
    }

    public StoredCause addTo(StoredCause cause) {
        if (isWhole()) return cause;
        var part = new StoredCause.Slice(upTo, from, only, isMissingOnly);
        return new StoredCause(
                cause.kind(), cause.source(), cause.files(), cause.details(), Optional.of(part), cause.interval());
    }

    /** Describes the slice to people, one part a line. */
    public List<String> lines() {
        var lines = new ArrayList<String>();
        from.forEach(step -> lines.add("from " + step));
        upTo.forEach(asset -> lines.add("up to " + asset));
        only.forEach(asset -> lines.add("only " + asset));
        if (isMissingOnly) lines.add("missing");
        return lines;
    }

    @Override
    public String toString() {
        return isWhole() ? "all steps" : String.join(", ", lines());
    }
}
