package io.mobula.workflow.file.kind;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The forms of quotations and comments, in which databases differ. */
enum SqlSyntax {
    /** As in PostgreSQL and DuckDB. Comments nest. */
    COMMON(
            "\\b[eE]'(?:[^'\\\\]++|\\\\.|'')*+'|'[^']*+'|\"[^\"]*+\"|`[^`]*+`"
                    + "|(?<![\\p{L}\\p{N}_$])(?<tag>\\$[\\p{L}\\p{N}_]*+\\$).*?\\k<tag>",
            "--[^\\r\\n]*+|/\\*.*?\\*/"),

    SQLITE("'[^']*+'|\"[^\"]*+\"|`[^`]*+`|\\[[^]]*+]", "--[^\\n]*+|/\\*.*?(?:\\*/|\\z)"),

    /** The server runs a comment that begins with an exclamation mark, so that counts as code. */
    MYSQL(
            "'(?:[^'\\\\]++|\\\\.)*+'|\"(?:[^\"\\\\]++|\\\\.)*+\"|`[^`]*+`",
            "(?:#|--(?!\\S))[^\\n]*+|/\\*(?!M?!).*?\\*/");

    private static final Pattern COMMENT_MARK = Pattern.compile("/\\*|\\*/");

    private final Pattern noCode;

    SqlSyntax(String quotation, String comment) {
        this.noCode = Pattern.compile(quotation + "|(?<comment>" + comment + ")", Pattern.DOTALL);
    }

    /** A text of the same length, with blanks for comments, and with apostrophes for all that is quoted. */
    String code(String text) {
        var code = new StringBuilder(text.length());
        for (Matcher part = noCode.matcher(text); part.find(code.length()); ) {
            int end = this == COMMON && text.startsWith("/*", part.start()) ? nestedEnd(text, part) : part.end();
            code.append(text, code.length(), part.start())
                    .repeat(part.start("comment") < 0 ? '\'' : ' ', end - part.start());
        }
        return code.append(text, code.length(), text.length()).toString();
    }

    /** If the marks do not pair, the comment is meant for a database in which it ends at the first one. */
    private static int nestedEnd(String text, Matcher comment) {
        Matcher mark = COMMENT_MARK.matcher(text).region(comment.start(), text.length());
        for (int depth = 0; mark.find(); ) {
            depth += mark.group().equals("/*") ? 1 : -1;
            if (depth == 0) return mark.end();
        }
        return comment.end();
    }
}
