package io.mobula.run.asset;

import io.mobula.api.spi.SecretMask;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The facts that a body, or a program outside runs, gives about a new version.
 *
 * @param version empty if the user has given none
 */
public record AssetReport(String version, Map<String, String> metadata, List<CheckResult> checks) {
    public static final AssetReport EMPTY = new AssetReport("", Map.of(), List.of());

    /** The key of a table's schema, shown or hidden: a line for each column, with a tab before its type. */
    public static final String COLUMNS = "columns";

    private static final int MOST_ENTRIES = 50;

    /** Begins the keys of Mobula's own metadata. The key of a user cannot contain it. */
    private static final String HIDDEN = "\t";

    public AssetReport withVersion(String text) {
        return new AssetReport(
                AssetTexts.checkName("a version", SecretMask.ofProcess().apply(text)), metadata, checks);
    }

    public AssetReport withMetadata(String key, String value) {
        var all = new LinkedHashMap<>(metadata);
        all.put(AssetTexts.checkName("a key of metadata", key), AssetTexts.note(value));
        checkCount(shown(all).size(), "entries of metadata");
        return new AssetReport(version, all, checks);
    }

    /** Adds metadata for Mobula itself. It is neither cut nor masked, and users do not see it. */
    public AssetReport withHidden(String key, String text) {
        var all = new LinkedHashMap<>(metadata);
        all.put(HIDDEN + key, text);
        return new AssetReport(version, all, checks);
    }

    public Optional<String> hidden(String key) {
        return Optional.ofNullable(metadata.get(HIDDEN + key));
    }

    /** The metadata without the hidden entries. */
    public Map<String, String> shownMetadata() {
        return shown(metadata);
    }

    private static Map<String, String> shown(Map<String, String> metadata) {
        var shown = new LinkedHashMap<>(metadata);
        shown.keySet().removeIf(key -> key.startsWith(HIDDEN));
        return shown;
    }

    public AssetReport withCheck(CheckResult check) {
        AssetReport next = withLater(List.of(check));
        checkCount(next.checks.size(), "checks");
        return next;
    }

    /** Adds these checks. Each replaces an earlier one of its name. */
    AssetReport withLater(List<CheckResult> later) {
        var all = new LinkedHashMap<String, CheckResult>();
        Stream.concat(checks.stream(), later.stream()).forEach(check -> all.put(check.name(), check));
        return new AssetReport(version, metadata, List.copyOf(all.values()));
    }

    private static void checkCount(int count, String what) {
        if (count > MOST_ENTRIES)
            throw new IllegalArgumentException("A version of an asset may have at most " + MOST_ENTRIES + " " + what
                    + ". Keep more in an artifact");
    }
}
