package io.mobula.workflow.cli;

import io.mobula.run.asset.Staleness;
import io.mobula.run.cli.Console;
import io.mobula.run.view.Words;
import io.mobula.workflow.AssetCheck;
import io.mobula.workflow.AssetPartitions;
import io.mobula.workflow.AssetStatus;
import io.mobula.workflow.AssetVersion;
import io.mobula.workflow.CheckLevel;
import io.mobula.workflow.PartitionStatus;
import io.mobula.workflow.TablePreview;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The tables of {@code mobula assets}. */
record AssetTables(Console console, Instant now) {
    static final int MOST_VERSIONS = 10;

    private static final int MOST_NOTES = 2;

    void list(List<AssetStatus> assets) {
        console.table(
                List.of("ASSET", "STATE", "VERSION", "MADE", "BY", "NOTE"),
                assets.stream()
                        .map(asset -> List.of(
                                asset.name(),
                                Words.of(asset.state()),
                                brief(asset.latest().version()),
                                age(asset.latest()),
                                asset.latest()
                                        .producer()
                                        .map(AssetVersion.Step::run)
                                        .orElse("outside"),
                                shorten(notes(asset))))
                        .toList());
    }

    /** Cuts a SHA-256 hash, whose 64 digits would leave no room for the notes. */
    private static String brief(String version) {
        return version.matches("[0-9a-f]{64}") ? FolderReports.digits(version) : version;
    }

    void state(AssetStatus asset) {
        console.print(headline(asset));
        notes(asset).forEach(note -> console.print("  - " + note));
        console.print("");
    }

    /** @param shown has a version */
    void state(AssetStatus asset, AssetPartitions all, PartitionStatus shown) {
        state(asset);
        console.print(RefreshReports.counts(all));
        console.print(
                "Partition %s is %s. --partition shows another one.".formatted(shown.key(), Words.of(shown.state())));
        notes(shown.reasons(), asset.maxAge(), shown.latest().orElseThrow())
                .forEach(note -> console.print("  - " + note));
        console.print("");
    }

    void versions(AssetVersion latest, Optional<Duration> maxAge, List<AssetVersion> versions, int mostVersions) {
        console.print("Version " + latest.version() + ", made " + age(latest)
                + maxAge.map(limit -> ", stale after " + Words.time(limit)).orElse(""));
        console.print(latest.producer()
                .map(step -> "  by step %s of run %s, scheduled for %s, with code %s"
                        .formatted(step.path(), step.run(), step.scheduledFor(), step.code()))
                .orElse("  recorded from outside"));
        section(
                List.of("METADATA", "VALUE"),
                latest.metadata().entrySet().stream().map(entry -> List.of(entry.getKey(), entry.getValue())));
        section(
                List.of("INPUT", "VERSION READ"),
                latest.inputs().entrySet().stream()
                        .map(input -> List.of(
                                input.getKey(), input.getValue().isEmpty() ? "(it had none)" : input.getValue())));
        section(
                List.of("CHECK", "LEVEL", "RESULT", "MESSAGE"),
                latest.checks().stream()
                        .map(check -> List.of(
                                check.name(),
                                Words.of(check.level()),
                                check.passed() ? "passed" : "failed",
                                check.message())));
        section(
                List.of("VERSION", "MADE", "BY", "CHECKS", "METADATA"),
                versions.stream().limit(mostVersions).map(this::row));
        if (versions.size() > mostVersions)
            console.print("and " + (versions.size() - mostVersions) + " more; --all shows them");
    }

    void firstRows(TablePreview table) {
        console.print("");
        console.print("%d of %d rows, %d of %d columns:"
                .formatted(
                        table.rows().size(), table.rowCount(), table.columns().size(), table.columnCount()));
        console.table(table.columns().stream().map(TablePreview.Column::name).toList(), table.rows());
    }

    static String headline(AssetStatus asset) {
        return "Asset " + asset.name() + " is " + Words.of(asset.state()) + ".";
    }

    private List<String> row(AssetVersion made) {
        long passed = made.checks().stream().filter(AssetCheck::passed).count();
        return List.of(
                brief(made.version()),
                age(made),
                made.producer().map(step -> step.run() + " " + step.path()).orElse("outside"),
                made.checks().isEmpty() ? "" : passed + " of " + made.checks().size() + " passed",
                made.metadata().entrySet().stream().map(Object::toString).collect(Collectors.joining(", ")));
    }

    private void section(List<String> titles, Stream<List<String>> rows) {
        List<List<String>> all = rows.toList();
        if (all.isEmpty()) return;
        console.print("");
        console.table(titles, all);
    }

    /** The reasons why the asset is stale, and then its warnings. */
    private static List<String> notes(AssetStatus asset) {
        return notes(asset.reasons(), asset.maxAge(), asset.latest());
    }

    static List<String> notes(List<AssetStatus.Reason> all, Optional<Duration> maxAge, AssetVersion latest) {
        List<Staleness.Reason> reasons = all.stream()
                .map(reason -> new Staleness.Reason(
                        Staleness.Kind.valueOf(reason.kind().name()), reason.subject()))
                .toList();
        Stream<String> warnings = latest.checks().stream()
                .filter(check -> !check.passed() && check.level() == CheckLevel.WARN)
                .map(check -> "warning: check '" + check.name() + "' has failed");
        return Stream.concat(Staleness.describe(reasons, maxAge.map(Words::time)).stream(), warnings)
                .toList();
    }

    static String shorten(List<String> notes) {
        if (notes.size() <= MOST_NOTES) return String.join("; ", notes);
        return String.join("; ", notes.subList(0, MOST_NOTES)) + "; and " + (notes.size() - MOST_NOTES) + " more";
    }

    String age(AssetVersion made) {
        return Words.time(Duration.between(made.recorded(), now)) + " ago";
    }
}
