package io.mobula.workflow.spi;

import java.text.Normalizer;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * The syntax of the globs that select files for triggers and for partitions: {@code *}, {@code **}, {@code ?},
 * {@code [0-9]}, {@code {a,b}} and a backslash. It works on texts, because the JDK's matcher cannot see the letters that
 * the process's locale lacks. The paths of tables use {@link Glob}, in which brackets and braces mean themselves.
 */
public final class GlobRegex {
    private final Pattern regex;

    /** Throws {@link PatternSyntaxException} if the glob is invalid. */
    public GlobRegex(String glob) {
        this.regex = Pattern.compile(regex(composed(glob)), Pattern.DOTALL);
    }

    public boolean matches(String path) {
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
