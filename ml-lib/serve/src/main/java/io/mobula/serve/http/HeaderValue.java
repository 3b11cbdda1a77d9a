package io.mobula.serve.http;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value of a header with parameters, such as {@code multipart/form-data; boundary="x"}.
 *
 * @param main the text before the parameters, in lower case
 * @param parameters by their names in lower case, without quotation marks
 */
public record HeaderValue(String main, Map<String, String> parameters) {
    private static final Pattern MEDIA_TYPE = Pattern.compile("[\\w.+*-]++/[\\w.+*-]++[ \t]*+(;[\t -~]*+)?");
    private static final Pattern PARAMETER =
            Pattern.compile("\\G;\\s*+([^=;\\s]++)=(?:\"((?:[^\"\\\\]|\\\\.)*+)\"|([^;\\s]*+))\\s*+");

    public static HeaderValue parse(String text) {
        int end = text.indexOf(';');
        if (end < 0) return new HeaderValue(lower(text), Map.of());
        var parameters = new HashMap<String, String>();
        for (Matcher next = PARAMETER.matcher(text.substring(end)); next.find(); )
            parameters.putIfAbsent(
                    lower(next.group(1)),
                    next.group(2) == null ? next.group(3) : next.group(2).replaceAll("\\\\([\"\\\\])", "$1"));
        return new HeaderValue(lower(text.substring(0, end)), parameters);
    }

    private static String lower(String text) {
        return text.trim().toLowerCase(Locale.ROOT);
    }

    /** Whether the text may be the value of {@code Content-Type}. */
    public static boolean isMediaType(String text) {
        return MEDIA_TYPE.matcher(text).matches();
    }

    public Optional<String> parameter(String name) {
        return Optional.ofNullable(parameters.get(name));
    }

    public boolean isJson() {
        return main.equals("application/json") || main.endsWith("+json");
    }
}
