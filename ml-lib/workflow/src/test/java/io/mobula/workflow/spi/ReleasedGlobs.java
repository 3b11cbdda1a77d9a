package io.mobula.workflow.spi;

import java.text.Normalizer;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** The matchers of release {@code f9ca2fbd}, as the reference for what a released pattern means. Do not change them. */
final class ReleasedGlobs {
    private ReleasedGlobs() {}

    /** Catalogs used it too. */
    static final class OfTables {
        private static final String VISIBLE = "(?![._])";

        private final String folder;
        private final int depth;
        private final Pattern rest;

        private OfTables(String folder, String rest) {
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

        static OfTables of(String pattern) {
            int wildcard = pattern.replace('?', '*').indexOf('*');
            if (wildcard < 0) return folder(pattern);
            int slash = pattern.lastIndexOf('/', wildcard);
            return new OfTables(pattern.substring(0, slash + 1), pattern.substring(slash + 1));
        }

        /** All files in a folder and its subfolders. */
        static OfTables folder(String folder) {
            return new OfTables(folder, "**");
        }

        /** The part before the first name with a wildcard. */
        String folder() {
            return folder;
        }

        /** How many levels below the folder a match may lie. */
        int depth() {
            return depth;
        }

        /** @param path relative to {@link #folder()} */
        boolean matches(String path) {
            return rest.matcher(path).matches();
        }
    }

    static final class OfTriggersAndFolders {
        private final Pattern regex;

        /** Throws {@link PatternSyntaxException} if the glob is invalid. */
        OfTriggersAndFolders(String glob) {
            this.regex = Pattern.compile(regex(composed(glob)), Pattern.DOTALL);
        }

        boolean matches(String path) {
            return regex.matcher(composed(path)).matches();
        }

        private static String regex(String glob) {
            var regex = new StringBuilder();
            int openGroups = 0;
            for (int next = 0; next < glob.length(); ) {
                int at = next;
                int sign = glob.codePointAt(at);
                next += Character.charCount(sign);
                if (glob.startsWith("**/", at) && (at == 0 || "/{,".indexOf(glob.charAt(at - 1)) >= 0)) {
                    regex.append("(?:.*/)?");
                    next = at + 3;
                } else if (glob.startsWith("**", at)) {
                    regex.append(".*");
                    next = at + 2;
                } else if (sign == '[') {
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
                } else if (sign == ',' && openGroups > 0) regex.append('|');
                else regex.append(sign == '*' ? "[^/]*" : sign == '?' ? "[^/]" : literal(sign));
            }
            return regex.toString();
        }

        /** @param signs the text between the brackets, such as {@code !0-9} */
        private static String oneOf(String signs) {
            boolean isNegated = signs.startsWith("!");
            var regex = new StringBuilder(isNegated ? "(?!/)[^" : "(?!/)[");
            signs.codePoints().skip(isNegated ? 1 : 0).forEach(sign -> regex.append(sign == '-' ? "-" : literal(sign)));
            return regex + "]";
        }

        private static String literal(int sign) {
            return "\\x{" + Integer.toHexString(sign) + "}";
        }

        /** Some systems store a letter and its accent apart. */
        private static String composed(String text) {
            return Normalizer.normalize(text, Normalizer.Form.NFC);
        }
    }
}
