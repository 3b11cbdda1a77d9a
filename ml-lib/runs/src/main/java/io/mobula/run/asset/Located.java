package io.mobula.run.asset;

import io.mobula.run.log.HashInput;
import io.mobula.run.record.Field;

/**
 * The files of a version at a path of a catalog.
 *
 * @param format the catalog's word for the format, such as {@code csv}
 * @param optionsJson the options for reading CSV
 * @param contents the hash of the files at the path
 */
public record Located(
        @Field(1) String path,
        @Field(2) String format,
        @Field(3) String optionsJson,
        @Field(4) String contents) {
    /** The format and its options as hashes cover them. */
    public static String reading(String format, String optionsJson) {
        return format + "\n" + optionsJson;
    }

    public Located withContents(String hash) {
        return new Located(path, format, optionsJson, hash);
    }

    /** Adds the location. It also gives the version, unless the report has one. */
    public VersionReport addTo(VersionReport report) {
        VersionReport located = report.withMetadata("location", path)
                .withMetadata("format", format)
                .withLocation(this);
        return report.version().isEmpty()
                ? located.withVersion(StoredVersion.digest(
                        new HashInput().text(path).text(contents).text(reading(format, optionsJson))))
                : located;
    }
}
