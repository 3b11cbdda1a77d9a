package io.mobula.run.asset;

import io.mobula.run.log.RecordWriter;
import java.util.Optional;

/**
 * The location of a version, as the hidden metadata of its report holds it.
 *
 * @param reading the format and its options, as a text that the catalog writes and reads
 * @param contents the hash of the files at the path
 */
public record Located(String path, String reading, String contents) {
    private static final String PATH = "location";
    private static final String READING = "location.reading";
    private static final String CONTENTS = "location.contents";

    public static Optional<Located> of(AssetReport report) {
        return report.hidden(CONTENTS)
                .map(contents -> new Located(
                        report.hidden(PATH).orElseThrow(),
                        report.hidden(READING).orElseThrow(),
                        contents));
    }

    /** Adds the location. It also gives the version, unless the report has one. */
    public AssetReport addTo(AssetReport report) {
        AssetReport located = report.withMetadata("location", path)
                .withMetadata("format", reading.lines().findFirst().orElse(""))
                .withHidden(PATH, path)
                .withHidden(READING, reading)
                .withHidden(CONTENTS, contents);
        return report.version().isEmpty()
                ? located.withVersion(StoredVersion.digest(
                        new RecordWriter().text(path).text(contents).text(reading)))
                : located;
    }
}
