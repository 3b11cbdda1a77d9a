package io.mobula.run.asset;

import io.mobula.api.spi.RunStorage;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.StoredCause;
import io.mobula.run.partition.StoredPartition;
import io.mobula.run.record.RecordJournal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The part of a graph that a run executes; the public {@code Slice} explains the components. It is a detail of the run's
 * cause, so a caller without the workflow's classes can set it.
 */
public record StoredSlice(List<String> upTo, List<String> from, List<String> only, boolean isMissingOnly) {
    public static final StoredSlice WHOLE = new StoredSlice(List.of(), List.of(), List.of(), false);

    private static final String DETAIL = "slice";
    private static final String UP_TO = "up to ";
    private static final String FROM = "from ";
    private static final String ONLY = "only ";
    private static final String MISSING = "missing";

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
        List<String> lines = Optional.ofNullable(cause.details().get(DETAIL))
                .map(text -> text.lines().toList())
                .orElse(List.of());
        return new StoredSlice(after(UP_TO, lines), after(FROM, lines), after(ONLY, lines), lines.contains(MISSING));
    }

    /** Whether the details of a run's cause limit it to a slice. */
    public static boolean isIn(Map<String, String> details) {
        return details.containsKey(DETAIL);
    }

    /**
     * Whether somebody has limited this run to a slice, so that its success is none of the whole workflow. The runs of a
     * refresh are slices too, but they are the usual way in which their workflows run.
     */
    public static boolean isChosenFor(String run, RunStorage storage) {
        return new RunFeed(RecordJournal.of(storage).monotonic())
                .start(run)
                .map(start -> StoredCause.detailsOf(start, storage))
                .filter(details -> isIn(details) && !details.containsKey(StoredPartition.ASSET_DETAIL))
                .isPresent();
    }

    private static List<String> after(String word, List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith(word))
                .map(line -> line.substring(word.length()))
                .toList();
    }

    public boolean isWhole() {
        return equals(WHOLE);
    }

    public StoredCause addTo(StoredCause cause) {
        if (isWhole()) return cause;
        var details = new TreeMap<>(cause.details());
        details.put(DETAIL, String.join("\n", lines()));
        return new StoredCause(cause.kind(), cause.source(), cause.files(), details);
    }

    private List<String> lines() {
        var lines = new ArrayList<String>();
        from.forEach(step -> lines.add(FROM + step));
        upTo.forEach(asset -> lines.add(UP_TO + asset));
        only.forEach(asset -> lines.add(ONLY + asset));
        if (isMissingOnly) lines.add(MISSING);
        return lines;
    }

    @Override
    public String toString() {
        return isWhole() ? "all steps" : String.join(", ", lines());
    }
}
