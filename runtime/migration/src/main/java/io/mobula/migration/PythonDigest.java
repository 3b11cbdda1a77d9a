package io.mobula.migration;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.migration.PythonLines.Line;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The digest that release 0.5.0 has stored for a Python file. It left out comments, layout and some docstrings. */
final class PythonDigest {
    private static final int DIGITS = 24;
    private static final Pattern PLAIN_DECORATOR = Pattern.compile(
            "@(mobula\\.|ray\\.|functools\\.|dataclasses\\.)?(workflow|remote|cache|lru_cache|dataclass)(\\(.*)?",
            Pattern.DOTALL);
    private static final Pattern MAIN = Pattern.compile("if__name__==[\"']__main__[\"']:.*", Pattern.DOTALL);
    private static final Set<String> CONTINUATIONS = Set.of("else", "elif", "except", "finally");

    private PythonDigest() {}

    static String of(byte[] file) {
        String source = decode(file);
        List<String> statements = PythonLines.of(source)
                .map(lines -> statements(lines, source.contains("__doc__") || source.contains("getdoc")))
                .orElseGet(() -> List.of(sha256(add(List.of(source), begin()))));
        WireWriter out = begin();
        out.varint(statements.size());
        return sha256(add(statements, out)).substring(0, DIGITS);
    }

    private static String decode(byte[] bytes) {
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString().replaceFirst("^\uFEFF", "");
        } catch (CharacterCodingException otherEncoding) {
            return new String(bytes, ISO_8859_1);
        }
    }

    /** The digest of each statement at the top, with its decorators and its block. */
    private static List<String> statements(List<Line> lines, boolean readsDocs) {
        var all = new ArrayList<String>();
        for (int first = 0, end = 1; end <= lines.size(); end++)
            if (end == lines.size() || begins(lines.get(end), lines.get(end - 1))) {
                if (readsDocs || !isDoc(lines.get(first))) all.add(digest(lines.subList(first, end), readsDocs));
                first = end;
            }
        return all;
    }

    private static boolean begins(Line line, Line before) {
        boolean isDecorated = before.depth() == 0 && before.token(0).equals("@");
        return line.depth() == 0 && !isDecorated && !CONTINUATIONS.contains(line.token(0));
    }

    private static boolean isDoc(Line line) {
        return line.tokens().size() == 1 && line.token(0).matches("(?s)[rR]?[\"'].*");
    }

    private static String digest(List<Line> statement, boolean readsDocs) {
        boolean dropsDocs = !readsDocs && isPlainDefinition(statement);
        WireWriter out = begin();
        for (Line line : statement) {
            if (dropsDocs && isDoc(line)) continue;
            out.varint(line.depth());
            out.varint(line.tokens().size());
            var _ = add(line.tokens(), out);
        }
        return sha256(out);
    }

    private static boolean isPlainDefinition(List<Line> lines) {
        int decorators = 0;
        while (decorators < lines.size() - 1 && matches(PLAIN_DECORATOR, lines.get(decorators))) decorators++;
        Line head = lines.get(decorators);
        return switch (head.token(0)) {
            case "def" -> !head.token(1).startsWith("__");
            case "async" -> !head.token(2).startsWith("__");
            case "class" -> head.token(2).equals(":") && !head.token(1).startsWith("__");
            case "if" -> matches(MAIN, head) && lines.stream().skip(1).allMatch(line -> line.depth() > 0);
            default -> false;
        };
    }

    private static boolean matches(Pattern pattern, Line line) {
        return pattern.matcher(String.join("", line.tokens())).matches();
    }

    private static WireWriter begin() {
        var out = new WireWriter();
        out.varint(1);
        return out;
    }

    private static WireWriter add(List<String> texts, WireWriter out) {
        texts.forEach(text -> out.withLength(text.getBytes(UTF_8)));
        return out;
    }

    private static String sha256(WireWriter out) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(out.toBytes()));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
