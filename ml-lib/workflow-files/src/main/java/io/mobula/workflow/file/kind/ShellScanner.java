package io.mobula.workflow.file.kind;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits code for a POSIX shell into words and operators. It gives up where it could misread the code. */
final class ShellScanner {
    /** The code is incomplete, or has a form that only some shells know. */
    static final class Unreadable extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** @param text empty at the end of the code */
    record Token(String text, int start, int end) {
        boolean is(String... choices) {
            return List.of(choices).contains(text);
        }
    }

    private static final Pattern BLANKS = Pattern.compile("(?:[ \\t]++|\\\\\\n)*+(?:#[^\\n]*+)?");
    private static final Pattern OPERATOR = Pattern.compile("&&|\\|\\||;;|<<-?|>>|[<>]&|>\\||<>|[|&;()<>\\n]");
    private static final Pattern FOREIGN = Pattern.compile("\\|&|&>|;;?&|<<<|[<>(]\\(|\\[\\[\\s|function\\s");
    private static final Pattern SIMPLE_SPAN =
            Pattern.compile("'[^']*+'|\\$\\{(?:[^{}'\"`\\\\(]|\\$\\{\\w++})*+}|\\\\.", Pattern.DOTALL);
    private static final Pattern UNCLEAR_IN_BACKQUOTES = Pattern.compile("\\\\|<<");
    private static final String WORD_ENDS = " \t\n|&;()<>";

    private record HereDocument(String lastLine, boolean dropsTabs) {}

    private final String code;
    private final Consumer<String> substitution;
    private final Deque<HereDocument> documents = new ArrayDeque<>();
    private int position;
    /** The end of the code, or of the present text in backquotes. */
    private int limit;

    /** @param substitution is called after {@code $(} or a backquote, and reads up to the token that it is given */
    ShellScanner(String code, Consumer<String> substitution) {
        this.code = code;
        this.limit = code.length();
        this.substitution = substitution;
    }

    /** An operator for a here-document comes with its word. The document itself is skipped. */
    Token next() {
        var _ = skip(BLANKS);
        int start = position;
        if (skip(FOREIGN)) throw new Unreadable();
        if (!skip(OPERATOR)) skipWord();
        String text = code.substring(start, position);
        int end = position;
        if (text.equals("\n")) while (!documents.isEmpty()) skipDocument(documents.remove());
        if (!text.startsWith("<<")) return new Token(text, start, end);
        documents.add(new HereDocument(next().text().replaceAll("['\"\\\\]", ""), text.endsWith("-")));
        return new Token(text, start, position);
    }

    private void skipWord() {
        while (position < limit && WORD_ENDS.indexOf(code.charAt(position)) < 0) {
            if (code.startsWith("$'", position)) throw new Unreadable();
            if (code.charAt(position) == '"') skipQuoted();
            else skipPart();
        }
    }

    private void skipQuoted() {
        for (position++; current() != '"'; ) {
            if (current() == '\'') position++;
            else skipPart();
        }
        position++;
    }

    private void skipPart() {
        if (code.startsWith("$((", position)) skipArithmetic();
        else if (code.startsWith("$(", position)) {
            position += 2;
            substitution.accept(")");
        } else if (current() == '`') skipBackquoted();
        else if ("'\\".indexOf(current()) < 0 && !code.startsWith("${", position)) position++;
        else if (!skip(SIMPLE_SPAN)) throw new Unreadable();
    }

    /** A backslash has other rules there, and so have the lines of a here-document. */
    private void skipBackquoted() {
        int end = code.indexOf('`', ++position);
        if (end < 0 || UNCLEAR_IN_BACKQUOTES.matcher(code).region(position, end).find()) throw new Unreadable();
        limit = end;
        substitution.accept("");
        limit = code.length();
        position = end + 1;
    }

    private void skipArithmetic() {
        position += 3;
        for (int depth = 2; depth > 0; ) {
            if (current() == '(') depth++;
            if (current() == ')') depth--;
            skipPart();
        }
    }

    private void skipDocument(HereDocument document) {
        while (position < code.length()) {
            int end = code.indexOf('\n', position);
            String line = code.substring(position, end < 0 ? code.length() : end);
            position = end < 0 ? code.length() : end + 1;
            if ((document.dropsTabs() ? line.replaceFirst("^\t+", "") : line).equals(document.lastLine())) return;
        }
    }

    private char current() {
        if (position >= limit) throw new Unreadable();
        return code.charAt(position);
    }

    private boolean skip(Pattern pattern) {
        Matcher found = pattern.matcher(code).region(position, limit);
        if (!found.lookingAt()) return false;
        position = found.end();
        return true;
    }
}
