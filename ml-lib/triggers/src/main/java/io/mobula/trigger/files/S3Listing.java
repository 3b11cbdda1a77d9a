package io.mobula.trigger.files;

import io.mobula.api.Secrets;
import io.mobula.api.spi.PrintableText;
import io.mobula.files.FileEntry;
import io.mobula.files.FileSystem;
import io.mobula.files.Location;
import io.mobula.files.s3.S3FileSystem;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Lists the objects that a trigger watches. Its location names a folder, with or without a slash, or one object. */
public record S3Listing(String location, S3Access access) {
    public static final String SCHEME = "s3://";

    private static final Pattern LOCATION = Pattern.compile("s3://[a-z0-9][a-z0-9.-]{1,61}[a-z0-9](/.*)?");
    /** The next poll repeats a listing that has failed. */
    private static final int ATTEMPTS = 1;

    private static final int MAX_SIMILAR_NAMES = 1_000;

    /** Throws {@link IllegalArgumentException} if the location names no bucket. */
    public S3Listing {
        if (!LOCATION.matcher(location).matches())
            throw new IllegalArgumentException(
                    "'" + PrintableText.of(location) + "' names no bucket. Write, for example, s3://sales/incoming/");
    }

    public Listing list(FileFilter filter, Secrets secrets) throws IOException {
        var s3 = new S3FileSystem(access.server(name -> secrets.read(name).reveal(), ATTEMPTS));
        Location given = Location.of(location);
        Location folder = given.asFolder();
        List<FileEntry> objects = s3.listPrefix(folder, ListedFile.MOST + 1, _ -> true);
        if (objects.size() > ListedFile.MOST)
            throw new IOException(
                    "Could not list " + location + ": " + ListedFile.tooMany().getMessage());
        if (objects.isEmpty() && !given.isFolder() && !S3FileSystem.key(given).isEmpty())
            return withoutFolder(s3.listPrefix(given, MAX_SIMILAR_NAMES, _ -> true), filter);
        List<ListedFile> files = objects.stream()
                .filter(object -> folder.lists(object.location(), FileSystem.ANY_DEPTH, filter::matches))
                .map(ListedFile::of)
                .toList();
        return new Listing(files, Optional.empty());
    }

    /** For a location without a slash at its end and without objects below it: it may name one, or the start of names. */
    private Listing withoutFolder(List<FileEntry> similar, FileFilter filter) {
        Location given = Location.of(location);
        for (FileEntry object : similar) {
            if (object.location().equals(given))
                return new Listing(
                        filter.matches(given.name()) ? List.of(ListedFile.of(object)) : List.of(), Optional.empty());
            if (object.location().toString().indexOf('/', location.length()) < 0)
                return new Listing(
                        List.of(),
                        Optional.of(
                                "It watches the folder %1$s/, which is empty, and not %2$s. For such names, watch the folder around them with the pattern /%3$s*; otherwise end the location with a slash"
                                        .formatted(
                                                S3FileSystem.key(given),
                                                S3FileSystem.key(object.location()),
                                                given.name())));
        }
        return new Listing(List.of(), Optional.empty());
    }
}
