package io.mobula.trigger.files;

import io.mobula.api.spi.PrintableText;
import io.mobula.workflow.spi.Glob;
import java.util.regex.PatternSyntaxException;

/** Chooses the files of a trigger by a {@link Glob#pattern}. Without a slash, it applies to their names at any depth. */
public final class FileFilter {
    private static final int MOST_CHARS = 200;
    /** Matching takes time that grows steeply with the number of stars. */
    private static final int MOST_STARS = 8;

    private final boolean isForNames;
    private final boolean namesHiddenFiles;
    private final Glob glob;

    /** Throws {@link IllegalArgumentException} if the pattern is invalid. */
    public FileFilter(String pattern) {
        if (pattern.isEmpty()
                || pattern.length() > MOST_CHARS
                || pattern.chars().filter(c -> c == '*').count() > MOST_STARS)
            throw new IllegalArgumentException("A pattern for files has 1 to " + MOST_CHARS
                    + " characters, with at most " + MOST_STARS + " stars");
        this.isForNames = !pattern.contains("/");
        this.namesHiddenFiles = name(pattern).startsWith(".");
        try {
            this.glob = Glob.pattern(pattern.replaceFirst("^\\.?/", ""));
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
        return glob.matches(isForNames ? name : relativePath);
    }

    private static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
