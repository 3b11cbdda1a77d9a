package io.mobula.python.reach;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Splits Python source into logical lines of tokens, without comments and layout. Confined to one thread. */
final class Lines {
    private static final Pattern STRING_PREFIX = Pattern.compile("(?i)[rbuft]|[bft]r|r[bft]");
    private static final int MAX_NESTED_STRINGS = 20;

    /** @param depth the number of blocks around it */
    record Line(int depth, List<String> tokens) {
        String token(int index) {
            return index < tokens.size() ? tokens.get(index) : "";
        }
    }

    private final String text;
    private final List<Line> lines = new ArrayList<>();
    private final Deque<Integer> indents = new ArrayDeque<>(List.of(0));
    private final List<String> tokens = new ArrayList<>();
    private int at;
    private int lineStart;
    private int brackets;
    private boolean isBroken;

    private Lines(String text) {
        this.text = text.replace("\r\n", "\n").replace('\r', '\n') + "\n";
    }

    /** Empty if a string or a bracket does not end. */
    static Optional<List<Line>> of(String source) {
        var reader = new Lines(source);
        while (reader.at < reader.text.length() && !reader.isBroken) reader.next();
        return reader.isBroken || reader.brackets != 0 ? Optional.empty() : Optional.of(reader.lines);
    }

    static boolean isString(String token) {
        return token.endsWith("\"") || token.endsWith("'");
    }

    static boolean isWordPart(int letter) {
        return letter == '_' || letter >= 0x80 || Character.isLetterOrDigit(letter);
    }

    private void next() {
        char letter = text.charAt(at);
        if (letter == '#') at = text.indexOf('\n', at);
        else if (letter == '\n') endLine();
        else if (text.startsWith("\\\n", at)) at += 2;
        else if (Character.isWhitespace(letter)) at++;
        else addToken(letter);
    }

    private void endLine() {
        lineStart = ++at;
        if (brackets > 0 || tokens.isEmpty()) return;
        lines.add(new Line(indents.size() - 1, List.copyOf(tokens)));
        tokens.clear();
    }

    private void addToken(char first) {
        int start = at;
        if (tokens.isEmpty()) indent(start - lineStart);
        while (isWordPart(text.charAt(at))) at++;
        String word = text.substring(start, at);
        if (isQuote(text.charAt(at))
                && (word.isEmpty() || STRING_PREFIX.matcher(word).matches()))
            skipString(word.matches("(?i).?[ft].?"), 0);
        else if (word.isEmpty()) {
            at++;
            brackets += "([{".indexOf(first) >= 0 ? 1 : ")]}".indexOf(first) >= 0 ? -1 : 0;
        }
        tokens.add(text.substring(start, Math.min(at, text.length())));
    }

    private void indent(int width) {
        while (width < indents.element()) indents.pop();
        if (width > indents.element()) indents.push(width);
    }

    private static boolean isQuote(char letter) {
        return letter == '"' || letter == '\'';
    }

    /** @param hasFields whether its braces hold code, which may have strings of its own */
    private void skipString(boolean hasFields, int nesting) {
        String one = text.substring(at, at + 1);
        String quote = text.startsWith(one.repeat(3), at) ? one.repeat(3) : one;
        at += quote.length();
        for (int braces = 0; !isBroken; ) {
            if (at >= text.length() || nesting > MAX_NESTED_STRINGS) isBroken = true;
            else if (braces == 0 && text.startsWith(quote, at)) break;
            else if (braces == 0 && quote.length() == 1 && text.charAt(at) == '\n') isBroken = true;
            else if (braces > 0 && isQuote(text.charAt(at))) skipString(text.charAt(at - 1) == 'f', nesting + 1);
            else if (text.charAt(at) == '\\') at += hasFields && text.startsWith("\\{", at) ? 1 : 2;
            else if (braces == 0 && text.startsWith("{{", at)) at += 2;
            else {
                char letter = text.charAt(at++);
                if (hasFields && letter == '{') braces++;
                if (braces > 0 && letter == '}') braces--;
            }
        }
        at += quote.length();
    }
}
