package io.mobula.files;

import java.io.File;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The name of a file or a folder: a path, or a URL such as {@code s3://bucket/a b.csv}.
 *
 * <p>A URL is plain text. It is neither percent-encoded nor normalised, because {@code a//b} and {@code a/../b} are
 * valid names in S3.
 */
public final class Location implements Serializable {
    private static final long serialVersionUID = 1L;
    private static final Pattern URL = Pattern.compile("[A-Za-z][A-Za-z0-9+]+://");

    private final String text;

    /** A disk allows names that are no valid text. Only the path from the listing leads back to such a file. */
    private final transient @Nullable Path listed;

    private Location(String text, @Nullable Path listed) {
        this.text = text;
        this.listed = listed;
    }

    public static Location of(String text) {
        return new Location(text, null);
    }

    public static Location of(Path path) {
        return new Location(path.toString(), path);
    }

    public boolean isUrl() {
        return URL.matcher(text).lookingAt();
    }

    /** The start of a URL in lower case, such as {@code s3}. */
    public String scheme() {
        if (!isUrl()) throw new IllegalStateException(text + " is a path, and has no scheme");
        return text.substring(0, text.indexOf(':')).toLowerCase(Locale.ROOT);
    }

    public Path path() {
        // The message does not repeat the URL, which might contain a password.
        if (isUrl()) throw new IllegalStateException("A URL has no path on this machine");
        return listed == null ? Path.of(text) : listed;
    }

    /** Whether it ends with a slash, and so cannot be a file. */
    public boolean isFolder() {
        return text.endsWith("/");
    }

    public Location asFolder() {
        return resolve("");
    }

    /** The location of a relative path within this folder. */
    public Location resolve(String path) {
        return of(isFolder() ? text + path : text + "/" + path);
    }

    /** The last part; empty if the location ends with a slash. */
    public String name() {
        return text.substring(text.lastIndexOf('/') + 1);
    }

    /** The path from a folder around this location, with slashes. Empty for the folder itself. */
    public String relativeTo(Location folder) {
        if (!isUrl()) return folder.path().relativize(path()).toString().replace(File.separatorChar, '/');
        return equals(folder) ? "" : text.substring(folder.asFolder().text.length());
    }

    /** Whether a file in a blob store belongs to the {@linkplain FileSystem#list listing} of this location. */
    public boolean lists(Location file, int depth, Predicate<String> paths) {
        if (file.isFolder()) return false;
        if (!file.text.startsWith(asFolder().text)) return equals(file);
        String path = file.relativeTo(this);
        return path.chars().filter(sign -> sign == '/').count() < depth && paths.test(path);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Location that && text.equals(that.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}
