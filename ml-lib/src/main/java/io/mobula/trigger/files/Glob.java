package io.mobula.trigger.files;

import io.mobula.api.spi.PrintableText;
import java.nio.file.FileSystems;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.regex.PatternSyntaxException;

/** A pattern for paths below a folder or a prefix. Without a slash it applies to the names of files at any depth. */
public final class Glob {
    private static final int MOST_CHARS = 200;
    /** Matching takes time that grows steeply with the number of stars. */
    private static final int MOST_STARS = 8;

    private final boolean isForNames;
    private final PathMatcher matcher;

    /** Throws {@link IllegalArgumentException} if the pattern is invalid. */
    public Glob(String pattern) {
        if (pattern.isEmpty()
                || pattern.length() > MOST_CHARS
                || pattern.chars().filter(c -> c == '*').count() > MOST_STARS)
            throw new IllegalArgumentException("A pattern for files has 1 to " + MOST_CHARS
                    + " characters, with at most " + MOST_STARS + " stars");
        this.isForNames = !pattern.contains("/");
        try {
            this.matcher = FileSystems.getDefault().getPathMatcher("glob:" + pattern);
        } catch (PatternSyntaxException invalid) {
            throw new IllegalArgumentException(
                    "'" + PrintableText.of(pattern) + "' is no pattern for files: " + invalid.getDescription()
                            + ". Write, for example, *.csv or 2026/**.{csv,json}",
                    invalid);
        }
    }

    boolean matches(String relativePath) {
        if (ListedFile.isHidden(relativePath)) return false;
        try {
            return matcher.matches(
                    Path.of(isForNames ? relativePath.substring(relativePath.lastIndexOf('/') + 1) : relativePath));
        } catch (InvalidPathException noPathHere) {
            return false;
        }
    }
}
