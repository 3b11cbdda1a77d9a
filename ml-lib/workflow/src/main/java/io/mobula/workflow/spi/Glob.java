package io.mobula.workflow.spi;

import io.mobula.files.FileSystem;
import java.text.Normalizer;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Selects files by their paths. {@code ?} is one character and {@code *} is any text within a name, and {@code **} is any
 * text across folders.
 *
 * <p>A {@linkplain #pattern pattern} also has {@code [0-9]}, {@code {a,b}} and the backslash. A {@linkplain #of path}
 * does not, because those characters occur in the names of real files.
 *
 * <p>It works on texts, because the JDK's matcher cannot see the letters that the process's locale lacks.
 */
public final class Glob {
    private static final String VISIBLE = "(?![._])";

    private final String folder;
    private final String text;
    private final boolean isPath;
    private final Pattern regex;

    private Glob(String folder, String text, boolean isPath) {
        this.folder = folder;
        this.text = text;
        this.isPath = isPath;
        this.regex = Pattern.compile(regex(comparable(text)), Pattern.DOTALL);
    }

    /** A pattern that stands apart from its folder. Throws {@link PatternSyntaxException} if it is invalid. */
    public static Glob pattern(String pattern) {
        return new Glob("", pattern, false);
    }

    /**
     * A path with wildcards; without any, a {@linkplain #folder(String) folder}. Names that begin with {@code .} or
     * {@code _}, such as {@code _SUCCESS}, match only if the path spells that character.
     */
    public static Glob of(String path) {
        int wildcard = path.replace('?', '*').indexOf('*');
        if (wildcard < 0) return folder(path);
        int nameStart = path.lastIndexOf('/', wildcard) + 1;
        return new Glob(path.substring(0, nameStart), path.substring(nameStart), true);
    }

    /** The path {@code folder/**}, also if the name of the folder has wildcards. */
    public static Glob folder(String folder) {
        return new Glob(folder, "**", true);
    }

    /** The part of a path before the first name with a wildcard. */
    public String folder() {
        return folder;
    }

    /** How many levels below the folder a match may lie. */
    public int depth() {
        return text.contains("**") ? FileSystem.ANY_DEPTH : text.split("/", -1).length;
    }

    /** @param path relative to {@link #folder()} */
    public boolean matches(String path) {
        return regex.matcher(comparable(path)).matches();
    }

    /** Some systems store a letter and its accent apart. A pattern finds both forms, and a path only its own. */
    private String comparable(String name) {
        return isPath ? name : Normalizer.normalize(name, Normalizer.Form.NFC);
    }

    private String regex(String glob) {
        var regex = new StringBuilder();
        int openGroups = 0;
        for (int next = 0; next < glob.length(); ) {
            int at = next;
            int sign = glob.codePointAt(at);
            next += Character.charCount(sign);
            boolean startsName = at == 0 || (isPath ? "/" : "/{,").indexOf(glob.charAt(at - 1)) >= 0;
            String start = isPath && startsName ? VISIBLE : "";
            if (startsName && glob.startsWith("**/", at)) {
                regex.append(isPath ? "(?:" + VISIBLE + "[^/]+/)*" : "(?:.*/)?");
                next = at + 3;
            } else if (glob.startsWith("**", at)) {
                regex.append(start).append(isPath ? "[^/]*(?:/" + VISIBLE + "[^/]*)*" : ".*");
                next = at + 2;
            } else if (sign == '*') regex.append(start).append("[^/]*");
            else if (sign == '?') regex.append(start).append("[^/]");
            else if (isPath) regex.append(literal(sign));
            else if (sign == '[') {
                next = glob.indexOf(']', at) + 1;
                if (next == 0) throw new PatternSyntaxException("] is missing", glob, at);
                regex.append(oneOf(glob.substring(at + 1, next - 1)));
            } else if (sign == '\\') {
                if (next == glob.length()) throw new PatternSyntaxException("it ends with a backslash", glob, at);
                regex.append(literal(glob.codePointAt(next)));
                next = glob.offsetByCodePoints(next, 1);
            } else if (sign == '{') {
                regex.append("(?:");
                openGroups++;
            } else if (sign == '}' && openGroups > 0) {
                regex.append(')');
                openGroups--;
            } else regex.append(sign == ',' && openGroups > 0 ? "|" : literal(sign));
        }
        return regex.toString();
    }

    /** @param signs the text between the brackets, such as {@code !0-9} or {@code ^0-9} */
    private static String oneOf(String signs) {
        boolean isNegated = signs.startsWith("!") || (signs.startsWith("^") && signs.length() > 1);
        var regex = new StringBuilder(isNegated ? "(?!/)[^" : "(?!/)[");
        signs.codePoints().skip(isNegated ? 1 : 0).forEach(sign -> regex.append(sign == '-' ? "-" : literal(sign)));
        return regex + "]";
    }

    private static String literal(int sign) {
        return "\\x{" + Integer.toHexString(sign) + "}";
    }
}
