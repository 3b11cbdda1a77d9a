package io.mobula.trigger.files;

import io.mobula.api.spi.PrintableText;
import io.mobula.workflow.spi.GlobRegex;
import java.util.regex.PatternSyntaxException;

/**
 * A pattern for paths below a folder or a prefix. Without a slash it applies to the names of files at any depth.
 */
public final class Glob {
    private static final int MOST_CHARS = 200;
    /** Matching takes time that grows steeply with the number of stars. */
    private static final int MOST_STARS = 8;

    private final boolean isForNames;
    private final boolean namesHiddenFiles;
    private final GlobRegex regex;

    /** Throws {@link IllegalArgumentException} if the pattern is invalid. */
    public Glob(String pattern) {
        if (pattern.isEmpty()
                || pattern.length() > MOST_CHARS
                || pattern.chars().filter(c -> c == '*').count() > MOST_STARS)
            throw new IllegalArgumentException("A pattern for files has 1 to " + MOST_CHARS
                    + " characters, with at most " + MOST_STARS + " stars");
        this.isForNames = !pattern.contains("/");
        this.namesHiddenFiles = name(pattern).startsWith(".");
        try {
            this.regex = new GlobRegex(pattern.replaceFirst("^\\.?/", ""));
        } catch (PatternSyntaxException invalid) {
            throw new IllegalArgumentException(
                    "'" + PrintableText.of(pattern) + "' is no pattern for files: " + invalid.getDescription()
                            + ". Write, for example, *.csv or 2026/**.{csv,json}",
                    invalid);
        }
    }

    /** Copies that are not finished often have a name that begins with a dot. Only a pattern for such names finds them. */
    boolean matches(String relativePath) {
        String name = name(relativePath);
        String folder = relativePath.substring(0, relativePath.length() - name.length());
        if (ListedFile.isHidden(namesHiddenFiles ? folder : relativePath)) return false;
        return regex.matches(isForNames ? name : relativePath);
    }

    private static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
