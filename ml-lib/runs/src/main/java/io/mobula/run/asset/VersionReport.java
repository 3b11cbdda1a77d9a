package io.mobula.run.asset;

import io.mobula.api.spi.SecretMask;
import io.mobula.run.record.Field;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The facts about the data of one version. A body or a program outside runs gives them, and the run adds some.
 *
 * @param version empty if the user has given none
 * @param metadata the entries that users see
 * @param location present if the data lies at a path of a catalog
 * @param places where the run's catalog had the asset and each of its inputs; empty if the run had no catalog
 * @param fileState present for an asset with partitions by file
 * @param wasBegunEarly whether the step began before the period of its partition had ended
 */
public record VersionReport(
        @Field(1) String version,
        @Field(2) Map<String, String> metadata,
        @Field(3) List<CheckResult> checks,
        @Field(4) Optional<Located> location,
        @Field(5) Map<String, Place> places,
        @Field(6) Optional<StoredPreview> preview,
        @Field(7) Optional<StoredFileState> fileState,
        @Field(8) boolean wasBegunEarly) {
    public static final VersionReport EMPTY = of("", Map.of(), List.of());

    private static final int MAX_ENTRIES = 50;

    /** A report with texts that were checked already. */
    public static VersionReport of(String version, Map<String, String> metadata, List<CheckResult> checks) {
        return new VersionReport(
                version, metadata, checks, Optional.empty(), Map.of(), Optional.empty(), Optional.empty(), false);
    }

    public VersionReport withVersion(String text) {
        return with(AssetTexts.checkName("a version", SecretMask.ofProcess().apply(text)), metadata);
    }

    public VersionReport withMetadata(String key, String value) {
        var all = new LinkedHashMap<>(metadata);
        all.put(AssetTexts.checkName("a key of metadata", key), AssetTexts.note(value));
        checkCount(all.size(), "entries of metadata");
        return with(version, all);
    }

    /** Replaces the version and the metadata with texts that were checked already. */
    public VersionReport with(String newVersion, Map<String, String> newMetadata) {
        return new VersionReport(newVersion, newMetadata, checks, location, places, preview, fileState, wasBegunEarly);
    }

    public VersionReport withCheck(CheckResult check) {
        VersionReport next = withLater(List.of(check));
        checkCount(next.checks.size(), "checks");
        return next;
    }

    /** Adds these checks. Each replaces an earlier one of its name. */
    VersionReport withLater(List<CheckResult> later) {
        var all = new LinkedHashMap<String, CheckResult>();
        Stream.concat(checks.stream(), later.stream()).forEach(check -> all.put(check.name(), check));
        return new VersionReport(
                version, metadata, List.copyOf(all.values()), location, places, preview, fileState, wasBegunEarly);
    }

    VersionReport withLocation(Located files) {
        return new VersionReport(
                version, metadata, checks, Optional.of(files), places, preview, fileState, wasBegunEarly);
    }

    public VersionReport withPlace(String asset, Place place) {
        var all = new LinkedHashMap<>(places);
        all.put(asset, place);
        return new VersionReport(version, metadata, checks, location, all, preview, fileState, wasBegunEarly);
    }

    public VersionReport withPreview(StoredPreview table) {
        return new VersionReport(
                version, metadata, checks, location, places, Optional.of(table), fileState, wasBegunEarly);
    }

    public VersionReport withFileState(StoredFileState state) {
        return new VersionReport(
                version, metadata, checks, location, places, preview, Optional.of(state), wasBegunEarly);
    }

    VersionReport begunEarly() {
        return new VersionReport(version, metadata, checks, location, places, preview, fileState, true);
    }

    private static void checkCount(int count, String what) {
        if (count > MAX_ENTRIES)
            throw new IllegalArgumentException("A version of an asset may have at most " + MAX_ENTRIES + " " + what
                    + ". Keep more in an artifact");
    }
}
