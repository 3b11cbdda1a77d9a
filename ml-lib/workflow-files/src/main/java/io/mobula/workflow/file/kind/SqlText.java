package io.mobula.workflow.file.kind;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * SQL with named parameters. A colon within quotation marks or a comment, in {@code ::} or in {@code a[1:n]} names none.
 *
 * @param code the text with blanks for its comments, and with apostrophes for all that it quotes
 */
record SqlText(String text, String code, List<Parameter> parameters) {
    private static final String NAME = "[\\p{L}_][\\p{L}\\p{N}_]*+";
    private static final Pattern TOKEN =
            Pattern.compile("(?<in>\\b(?i:in\\s*+\\((?!\\s*+(?:select|with|values)\\b)))|[()]"
                    + "|(?<![:\\p{L}\\p{N}_\\]')]):(?<name>" + NAME + ")");
    /** The rest of an item of IN, after its parameter. With a cast to JSON, a list is one value. */
    private static final Pattern ITEM_END =
            Pattern.compile("(?<cast>\\s*+::(?!\\s*+(?i:json))[\\w.' ]++(?:\\([\\d, ]++\\))?)?\\s*+[,)]");

    /**
     * One use of a parameter.
     *
     * @param start the index of its colon
     * @param takesList whether it is an item of {@code IN (…)}
     * @param cast follows each value of such a list, as in {@code ::text}; may be empty
     */
    record Parameter(String name, int start, boolean takesList, String cast) {}

    /** The text for JDBC, and a value for each of its question marks. */
    record Bound(String sql, List<@Nullable Object> values) {}

    static SqlText parse(String text) {
        return parse(text, SqlSyntax.COMMON);
    }

    static SqlText parse(String text, SqlSyntax syntax) {
        String code = syntax.code(text);
        var parameters = new ArrayList<Parameter>();
        var isOfIn = new ArrayDeque<Boolean>(); // for each open parenthesis
        for (Matcher token = TOKEN.matcher(code); token.find(); ) {
            if (token.group("name") != null)
                parameters.add(parameter(text, code, token, Objects.equals(isOfIn.peek(), true)));
            else if (token.group().endsWith("(")) isOfIn.push(token.group("in") != null);
            else if (!isOfIn.isEmpty()) isOfIn.pop();
        }
        return new SqlText(text, code, parameters);
    }

    private static Parameter parameter(String text, String code, Matcher token, boolean isWithinIn) {
        int before = token.start() - 1;
        while (before >= 0 && Character.isWhitespace(code.charAt(before))) before--;
        Matcher end = ITEM_END.matcher(code).region(token.end(), code.length());
        boolean takesList = isWithinIn && "(,".indexOf(code.charAt(before)) >= 0 && end.lookingAt();
        String cast = takesList && end.group("cast") != null
                ? text.substring(
                        token.end(),
                        token.end() + end.group("cast").stripTrailing().length())
                : "";
        return new Parameter(token.group("name"), token.start(), takesList, cast);
    }

    /** The same statements, without the comments after the semicolon of the last one. */
    SqlText withoutEndComments(SqlSyntax syntax) {
        String ownCode = syntax.code(text);
        int semicolon = ownCode.indexOf(';', codeEnd(ownCode));
        return semicolon < 0 ? this : parse(text.substring(0, semicolon + 1));
    }

    boolean hasSeveralStatements() {
        return code.substring(0, codeEnd(code)).contains(";");
    }

    /** The {@link #code} between the semicolons. */
    List<String> statements() {
        return Stream.of(code.split(";", -1)).map(String::strip).toList();
    }

    /** The end of the last statement, before its semicolon. */
    private static int codeEnd(String code) {
        int end = code.length();
        while (end > 0 && (code.charAt(end - 1) == ';' || Character.isWhitespace(code.charAt(end - 1)))) end--;
        return end;
    }

    List<String> names() {
        return parameters.stream().map(Parameter::name).toList();
    }

    /** @param item has the parameters that {@code common} lacks */
    Bound bind(Map<?, ?> common, Map<?, ?> item) throws SQLException {
        var sql = new StringBuilder();
        var values = new ArrayList<@Nullable Object>();
        int next = 0;
        for (Parameter parameter : parameters) {
            String name = parameter.name;
            if (common.containsKey(name) == item.containsKey(name))
                throw SqlFailure.lasting(
                        item.containsKey(name)
                                ? "both \"with\" and an item of \"batch\" have :" + name + ". Rename one"
                                : "an item of \"batch\" has no field " + name + ". Give it one, which may be null");
            Object value = (common.containsKey(name) ? common : item).get(name);
            List<?> each =
                    parameter.takesList && value instanceof List<?> list ? list : Collections.singletonList(value);
            if (each.isEmpty())
                throw SqlFailure.lasting("the list for IN (:" + name
                        + ") is empty, which SQL does not allow. Skip the step with \"when\"");
            values.addAll(each);
            sql.append(text, next, parameter.start).append("?").repeat(parameter.cast + ", ?", each.size() - 1);
            next = parameter.start + 1 + name.length();
        }
        return new Bound(sql.append(text, next, text.length()).toString(), values);
    }
}
