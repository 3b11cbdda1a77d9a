package io.mobula.workflow.spi;

import java.util.regex.Pattern;

/**
 * A path with wildcards: {@code ?} is one character and {@code *} is any text within a name, and {@code **} is any text
 * across folders. All other characters mean themselves. Names that begin with {@code .} or {@code _}, such as
 * {@code _SUCCESS}, match only if the pattern spells that character.
 */
public final class Glob {
    private static final String VISIBLE = "(?![._])";

    private final String folder;
    private final int depth;
    private final Pattern rest;

    private Glob(String folder, String rest) {
        this.folder = folder;
        this.depth = rest.contains("**") ? Integer.MAX_VALUE : rest.split("/", -1).length;
        var regex = new StringBuilder();
        for (int i = 0; i < rest.length(); i += Character.charCount(rest.codePointAt(i))) {
            char next = rest.charAt(i);
            boolean startsName = i == 0 || rest.charAt(i - 1) == '/';
            if (startsName && rest.startsWith("**/", i)) {
                regex.append("(?:" + VISIBLE + "[^/]+/)*");
                i += 2;
                continue;
            }
            if (startsName && (next == '*' || next == '?')) regex.append(VISIBLE);
            if (rest.startsWith("**", i)) {
                regex.append("[^/]*(?:/" + VISIBLE + "[^/]*)*");
                i++;
            } else if (next == '*') regex.append("[^/]*");
            else if (next == '?') regex.append("[^/]");
            else regex.append(Pattern.quote(Character.toString(rest.codePointAt(i))));
        }
        this.rest = Pattern.compile(regex.toString());
    }

    public static Glob of(String pattern) {
        int wildcard = pattern.replace('?', '*').indexOf('*');
        if (wildcard < 0) return folder(pattern);
        int slash = pattern.lastIndexOf('/', wildcard);
        return new Glob(pattern.substring(0, slash + 1), pattern.substring(slash + 1));
    }

    /** All files in a folder and its subfolders. */
    public static Glob folder(String folder) {
        return new Glob(folder, "**");
    }

    /** The part before the first name with a wildcard. */
    public String folder() {
        return folder;
    }

    /** How many levels below the folder a match may lie. */
    public int depth() {
        return depth;
    }

    /** @param path relative to {@link #folder()} */
    public boolean matches(String path) {
        return rest.matcher(path).matches();
    }
}
