package io.mobula.python.reach;

import io.mobula.python.reach.Lines.Line;
import io.mobula.run.log.HashInput;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A statement at the top of a Python module, with its decorators and its block.
 *
 * @param defines present if the statement does nothing but define this name, so that it counts only for code that uses it
 * @param words the names that it mentions, also within its strings
 * @param strings without their quotes
 * @param imports the modules that it may import. A relative one begins with dots
 */
record Statement(
        Optional<String> defines, String digest, Set<String> words, List<String> strings, List<String> imports) {
    private static final Pattern WORD = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_]*");
    private static final Pattern QUOTED = Pattern.compile("\\w*(\"{3}|'{3}|\"|')(.*)\\1", Pattern.DOTALL);
    /** Other decorators may register their function somewhere. */
    private static final Pattern PLAIN_DECORATOR = Pattern.compile(
            "@(mobula\\.|ray\\.|functools\\.|dataclasses\\.)?(workflow|remote|cache|lru_cache|dataclass)(\\(.*)?",
            Pattern.DOTALL);

    private static final Set<String> PLAIN_CALLS = Set.of(
            "Path", "join", "dirname", "resolve", "timedelta", "date", "datetime", "dict", "set", "frozenset", "range");
    private static final Pattern MAIN = Pattern.compile("if__name__==[\"']__main__[\"']:.*", Pattern.DOTALL);
    private static final Set<String> CONTINUATIONS = Set.of("else", "elif", "except", "finally");
    /** No code mentions it, so that such a statement counts only for a module that counts as a whole. */
    private static final String OF_SCRIPT = "the main part";

    /** A source that cannot be split is one statement, which counts with its comments. */
    static List<Statement> allOf(String source) {
        List<Line> lines = Lines.of(source).orElse(null);
        if (lines == null)
            return List.of(new Statement(
                    Optional.empty(), new HashInput().text(source).sha256(), Set.of("eval"), List.of(), List.of()));
        boolean readsDocs = source.contains("__doc__") || source.contains("getdoc");
        var all = new ArrayList<Statement>();
        for (int first = 0, end = 1; end <= lines.size(); end++)
            if (end == lines.size() || begins(lines.get(end), lines.get(end - 1))) {
                if (readsDocs || !isDoc(lines.get(first))) all.add(of(lines.subList(first, end), readsDocs));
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

    /** Libraries read the docstrings of classes and of decorated functions, for example as prompts. */
    private static Statement of(List<Line> lines, boolean readsDocs) {
        Optional<String> defines = definedBy(lines);
        boolean dropsDocs = !readsDocs && defines.isPresent();
        var hash = new HashInput();
        var words = new LinkedHashSet<String>();
        var strings = new ArrayList<String>();
        var imports = new ArrayList<String>();
        for (Line line : lines) {
            if (dropsDocs && isDoc(line)) continue;
            hash.number(line.depth()).list(line.tokens(), HashInput::text);
            addImports(line.tokens(), imports);
            boolean onlyImports = line.token(0).equals("from")
                    && !line.tokens().contains("as")
                    && !line.tokens().contains(";");
            for (String token : line.tokens()) {
                if (onlyImports && token.equals("import")) break; // the code mentions those names that it uses
                WORD.matcher(token).results().map(MatchResult::group).forEach(words::add);
                if (Lines.isString(token)) strings.add(QUOTED.matcher(token).replaceFirst("$2"));
            }
        }
        return new Statement(defines, hash.sha256(), words, strings, imports);
    }

    private static Optional<String> definedBy(List<Line> lines) {
        int decorators = 0;
        while (decorators < lines.size() - 1
                && PLAIN_DECORATOR.matcher(joined(lines.get(decorators))).matches()) decorators++;
        Line head = lines.get(decorators);
        String name = switch (head.token(0)) {
            case "def" -> head.token(1);
            case "async" -> head.token(2);
            case "class" -> head.token(2).equals(":") ? head.token(1) : "";
            case "if" ->
                MAIN.matcher(joined(head)).matches() && lines.stream().skip(1).allMatch(line -> line.depth() > 0)
                        ? OF_SCRIPT
                        : "";
            default -> lines.size() == 1 && isPlainAssignment(head) ? head.token(0) : "";
        };
        return Optional.of(name).filter(one -> !one.isEmpty() && !one.startsWith("__"));
    }

    private static String joined(Line line) {
        return String.join("", line.tokens());
    }

    private static boolean isPlainAssignment(Line line) {
        List<String> tokens = line.tokens();
        if (!WORD.matcher(line.token(0)).matches() || !Set.of("=", ":").contains(line.token(1))) return false;
        if (line.token(0).equals("try") || tokens.contains(";")) return false;
        int brackets = 0;
        int targets = 0;
        for (int i = 1; i < tokens.size(); i++) {
            String token = tokens.get(i);
            String before = tokens.get(i - 1);
            boolean isCall = token.equals("(") && (Lines.isWordPart(before.charAt(0)) || ")]".contains(before));
            if (isCall && !PLAIN_CALLS.contains(before)) return false;
            brackets += "([{".contains(token) ? 1 : ")]}".contains(token) ? -1 : 0;
            if (token.equals("=") && (brackets == 0 || before.equals(":"))) targets++;
        }
        return targets == 1;
    }

    /** Each name after {@code from a import} may be a module too. */
    private static void addImports(List<String> tokens, List<String> imports) {
        if (!tokens.contains("import")) return;
        for (String part : String.join(" ", tokens).replace(" . ", ".").split("[;:]", 0)) {
            String[] sides = (" " + part).split("(?<![\\w\"'])import ", 2);
            if (sides.length < 2) continue;
            String base = sides[0].replaceFirst("^\\s*from", "").replace(" ", "");
            if (!base.isEmpty()) imports.add(base);
            String prefix = base.isEmpty() || base.endsWith(".") ? base : base + ".";
            for (String name : sides[1].replaceAll("[()]", "").split(",", 0))
                imports.add(prefix + name.strip().replaceFirst(" .*", ""));
        }
    }
}
