package io.mobula.workflow.file.kind;

import io.mobula.workflow.file.kind.ShellScanner.Token;
import io.mobula.workflow.file.kind.ShellScanner.Unreadable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Rewrites shell code so that it fails if a program before the end of a pipe fails (ADR 111). Each such program gets a
 * subshell, which reports a failure to the main shell by a signal. The lines of the code keep their numbers.
 */
final class CheckedPipes {
    /**
     * 141 is the end by SIGPIPE, as of {@code sort} in {@code sort | head}. The exit code 1 of some programs is an answer.
     * {@code mobula_handled} counts the open {@link Call}s, and {@code mobula_failed} is set during a {@link Guarded} pipe.
     * The trap sets it within a pattern, because bash may give any command of a trap the exit code of the running pipe.
     * A third argument of {@code mobula_piped} makes it write to the pipe, which fails if the reader has all that it wants.
     */
    private static final String PRELUDE = """
            mobula_handled=0 mobula_failed=; \
            trap 'case $mobula_failed in "") exit 1;; $((mobula_failed = 1))) ;; esac' USR2; \
            mobula_return() { return "$1"; }; \
            mobula_call() { mobula_handled=$((mobula_handled + $2)); return "$1"; }; \
            mobula_guard() { mobula_failed=0; return "$1"; }; \
            mobula_guarded() { set -- "$(($1 ? $1 : mobula_failed))"; mobula_failed=; return "$1"; }; \
            mobula_piped() { [ "$mobula_handled" = 0 ] || return 0; \
            case $1:$2 in 0:*|141:*|1:*grep|1:rg|1:diff|1:cmp) ;; \
            *) if [ -n "${3:-}" ] && ! (echo) 2>/dev/null; then return 0; fi; \
            echo "$2 ended with exit code $1 in a pipe. If that is no failure, end the pipe with || true" >&2; \
            kill -s USR2 $$;; esac; }; \
            """;

    /** Code with these words in a command has its own rules for failures, or needs the signal. */
    private static final Pattern OWN_RULES = Pattern.compile("\\bset +\\+\\w*e|\\bset [^\\n;]*pipefail|USR2");

    private static final Pattern PLAIN_NAME = Pattern.compile("[\\w./+-]+");
    private static final Pattern ANSWERS = Pattern.compile(".*grep|rg|diff|cmp");
    private static final Pattern EARLY_READERS = Pattern.compile("head|.*grep|rg");
    /** Programs that end with the exit code of the program or subcommand that they name. */
    private static final Pattern WRAPPERS = Pattern.compile("command|env|git|nice|nohup|stdbuf|sudo|time|timeout");

    private static final int MAX_DEPTH = 100;

    /** A part of the code that gets text before and after it. That text leaves {@code $?} as it was. */
    private sealed interface Part {
        int start();

        int end();
    }

    /**
     * A command before a {@code |}.
     *
     * @param endsWithTest whether its exit code may be that of the test in {@code [ -f a ] && cat a}
     * @param mayBeCut whether a later program may stop reading, which Python and {@code curl} report as their own failure
     */
    private record Writer(String name, boolean endsWithTest, boolean mayBeCut, int start, int end) implements Part {
        Writer beforeEarlyEnd() {
            return new Writer(name, endsWithTest, true, start, end);
        }
    }

    /** A pipe that gets the exit code 1 if a writer fails, so that the code's own handler runs. */
    private record Guarded(int start, int end) implements Part {}

    /** A command that may call a function. If the code handles its failure, the function's pipes are not checked. */
    private record Call(String name, boolean isHandled, int start, int end) implements Part {}

    /** @param isInSubshells whether all its programs run in subshells, as those of {@code a | b} and {@code x=$(a)} do */
    private record Pipe(String lastName, boolean isInSubshells, int start, int end) {}

    private final String code;
    private final ShellScanner scanner;
    /** An inner part comes before the part around it. */
    private final List<Part> parts = new ArrayList<>();
    /** For each function so far, whether it has a command that gives up. */
    private final Map<String, Boolean> functions = new HashMap<>();

    private Token token = new Token("", 0, 0);
    private int endOfPreviousToken;
    /** The number of parts before those within the present token. */
    private int partsBeforeToken;
    /** The number of commands so far that give up, such as {@code exit 1}. */
    private int exits;
    /** Whether the latest chain has the form {@code TEST && COMMAND}. */
    private boolean endsWithTest;

    private int depth;

    private CheckedPipes(String code) {
        this.code = code;
        this.scanner = new ShellScanner(code, this::substitution);
    }

    /** The same text if no pipe needs a check. Empty if the code cannot be read, or has its own rules. */
    static Optional<String> rewrite(String code) {
        var pipes = new CheckedPipes(code);
        try {
            pipes.advance();
            pipes.commandsUpTo("");
        } catch (Unreadable unknownForm) {
            return Optional.empty();
        }
        return Optional.of(pipes.parts.stream().anyMatch(Writer.class::isInstance) ? pipes.withChecks() : code);
    }

    private String withChecks() {
        var insertions = new TreeMap<Integer, String>();
        for (Part part : parts) {
            if (part instanceof Call call && !(call.isHandled() && functions.containsKey(call.name()))) continue;
            insertions.merge(part.start(), before(part), (inner, outer) -> outer + inner);
            insertions.merge(part.end(), after(part), String::concat);
        }
        var text = new StringBuilder(code);
        insertions.descendingMap().forEach(text::insert);
        return PRELUDE + text;
    }

    private static String before(Part part) {
        return switch (part) {
            case Writer writer ->
                " ( mobula_status=$?; trap 'mobula_piped \"$?\" " + writer.name() + (writer.mayBeCut() ? " cut" : "")
                        + "' EXIT; mobula_return \"$mobula_status\" && :; ";
            case Guarded _ -> " { mobula_guard \"$?\" && :; ";
            case Call _ -> " { mobula_call \"$?\" 1 && :; ";
        };
    }

    private static String after(Part part) {
        return switch (part) {
            case Writer writer -> writer.endsWithTest() ? "; : ) " : " ) ";
            case Guarded _ -> "; mobula_guarded \"$?\"; } ";
            case Call _ -> "; mobula_call \"$?\" -1; } ";
        };
    }

    /** Takes the checks from these parts, because the code goes on after their failure. */
    private void markHandled(int first, int last) {
        List<Part> handled = parts.subList(first, last);
        handled.removeIf(part -> !(part instanceof Call));
        handled.replaceAll(
                part -> part instanceof Call call ? new Call(call.name(), true, call.start(), call.end()) : part);
    }

    /** Any other pipe keeps its checks, which end the shell at once. */
    private void guard(Pipe pipe) {
        if (pipe.isInSubshells()) parts.add(new Guarded(pipe.start(), pipe.end()));
    }

    private void advance() {
        int before = parts.size();
        int end = token.end();
        token = scanner.next();
        partsBeforeToken = before;
        endOfPreviousToken = end;
    }

    private void substitution(String end) {
        advance();
        commandsUpTo(end);
    }

    /** Stops at one of these tokens. */
    private void commandsUpTo(String... ends) {
        if (++depth > MAX_DEPTH) throw new Unreadable();
        while (!token.is(ends)) {
            if (token.is("\n", ";", "&")) advance();
            else {
                var _ = chain();
            }
        }
        depth--;
    }

    private void commandsThrough(String end) {
        commandsUpTo(end);
        advance();
    }

    /** Pipes that are joined by {@code &&} and {@code ||}. A failure before {@code ||} is handled, unless an exit follows. */
    private List<Pipe> chain() {
        int first = partsBeforeToken;
        boolean beginsWithTest =
                token.is("[", "test") || ANSWERS.matcher(token.text()).matches();
        var pipes = new ArrayList<>(List.of(pipe()));
        for (int decided = 0; token.is("&&", "||"); ) {
            boolean isFallback = token.is("||");
            int last = parts.size();
            int exitsBefore = exits;
            advanceOverLines();
            Pipe next = pipe();
            if (isFallback) {
                if (exits == exitsBefore) markHandled(first, last);
                else pipes.subList(decided, pipes.size()).forEach(this::guard);
                decided = pipes.size();
            }
            pipes.add(next);
            endsWithTest = beginsWithTest && decided == 0;
        }
        return pipes;
    }

    private Pipe pipe() {
        int first = partsBeforeToken;
        boolean isNegated = token.is("!");
        if (isNegated) advance();
        int startOfPipe = token.start();
        var writers = new ArrayList<Integer>();
        while (true) {
            int start = token.start();
            boolean isLoopOrGroup = token.is("for", "while", "until", "{");
            endsWithTest = false;
            String name = command();
            if (EARLY_READERS.matcher(name).matches()) {
                writers.forEach(index -> parts.set(index, ((Writer) parts.get(index)).beforeEarlyEnd()));
                writers.clear();
            }
            if (!token.is("|")) {
                if (isNegated) markHandled(first, parts.size());
                return new Pipe(
                        name, !isNegated && (start != startOfPipe || name.isEmpty()), startOfPipe, endOfPreviousToken);
            }
            if (!name.matches("echo|printf")) {
                writers.add(parts.size());
                parts.add(new Writer(
                        name.isEmpty() ? "program" : name, isLoopOrGroup && endsWithTest, false, start, token.start()));
            }
            advanceOverLines();
        }
    }

    /** Returns a name for messages; empty for a command that only sets variables. */
    private String command() {
        String name = token.text();
        switch (name) {
            case "(", "{" -> {
                advance();
                commandsThrough(name.equals("(") ? ")" : "}");
            }
            case "if" -> {
                branches();
                advance();
            }
            case "while", "until" -> {
                int first = parts.size();
                advance();
                commandsUpTo("do");
                markHandled(first, parts.size());
                advance();
                commandsThrough("done");
            }
            case "for" -> {
                skipThrough("do");
                commandsThrough("done");
            }
            case "case" -> cases();
            case "", ")", "}", "|", "&&", "||", ";;", "then", "elif", "else", "fi", "do", "done", "esac" ->
                throw new Unreadable();
            default -> {
                return simpleCommand();
            }
        }
        // Only redirections belong to it. A word such as "done" may follow without a semicolon.
        while (token.text().matches("\\d|[<>].*")) {
            if (token.text().matches("[<>][>&|]?|<>")) advance();
            advance();
        }
        return "commands";
    }

    private String simpleCommand() {
        int start = token.start();
        while (token.text().matches("(?s)\\w+=.*")) advance();
        var words = new ArrayList<String>();
        for (; !token.is("", "\n", ";", ";;", "&", "&&", "||", "|", "(", ")"); advance()) words.add(token.text());
        if (words.isEmpty()) {
            if (token.is("(")) throw new Unreadable(); // an array
            return "";
        }
        if (OWN_RULES.matcher(String.join(" ", words)).find()) throw new Unreadable();
        String name = words.getFirst();
        if (token.is("(")) function(name);
        else {
            if (givesUp(words)) exits++;
            parts.add(new Call(name, false, start, endOfPreviousToken));
        }
        return program(words);
    }

    private void function(String name) {
        advance();
        if (!token.is(")")) throw new Unreadable();
        advanceOverLines();
        int exitsBefore = exits;
        var _ = command();
        functions.put(name, exits > exitsBefore);
        exits = exitsBefore;
    }

    private boolean givesUp(List<String> words) {
        String name = words.getFirst();
        if (name.matches("exit|return"))
            return words.size() == 1 || !words.get(1).equals("0");
        return functions.getOrDefault(name, name.equals("false"));
    }

    /** For {@code timeout 5 grep a}, it is {@code grep}. */
    private static String program(List<String> words) {
        List<String> names = words.stream()
                .filter(word -> !word.matches("(?s)-.*|\\w+=.*|[\\d.]+[smhd]?"))
                .map(word -> PLAIN_NAME.matcher(word).matches() ? word.replaceFirst(".*/(?=.)", "") : "program")
                .toList();
        return names.stream()
                .dropWhile(WRAPPERS.asMatchPredicate())
                .findFirst()
                .filter(ANSWERS.asMatchPredicate())
                .orElse(names.isEmpty() ? "program" : names.getFirst());
    }

    /**
     * Reads from {@code if} or {@code elif} up to {@code fi}. A failure in the condition is handled, unless the condition is
     * one pipe, and the branch for its failure has an exit. A pipe that ends with a program such as {@code grep} is a question.
     */
    private void branches() {
        if (++depth > MAX_DEPTH) throw new Unreadable();
        int first = parts.size();
        advanceOverLines();
        boolean isNegated = token.is("!");
        if (isNegated) advance();
        List<Pipe> pipes = chain();
        while (token.is("\n", ";")) advance();
        boolean isOnePipe = pipes.size() == 1 && token.is("then");
        commandsUpTo("then");
        int last = parts.size();
        int exitsBefore = exits;
        advance();
        commandsUpTo("elif", "else", "fi");
        int exitsAfterThen = exits;
        boolean hasElse = token.is("else");
        if (hasElse) {
            advance();
            commandsUpTo("fi");
        } else if (token.is("elif")) branches();
        boolean failureExits = isNegated ? exitsAfterThen > exitsBefore : hasElse && exits > exitsAfterThen;
        if (isOnePipe
                && failureExits
                && !ANSWERS.matcher(pipes.getFirst().lastName()).matches()) guard(pipes.getFirst());
        else markHandled(first, last);
        depth--;
    }

    private void cases() {
        skipThrough("in");
        while (true) {
            while (token.is("\n", ";;")) advance();
            if (token.is("esac")) break;
            skipThrough(")");
            commandsUpTo(";;", "esac");
        }
        advance();
    }

    private void skipThrough(String end) {
        for (; !token.is(end); advance()) if (token.is("")) throw new Unreadable();
        advance();
    }

    private void advanceOverLines() {
        do advance();
        while (token.is("\n"));
    }
}
