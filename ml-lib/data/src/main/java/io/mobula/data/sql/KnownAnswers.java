package io.mobula.data.sql;

import java.util.LinkedHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Remembers answers of DuckDB that follow from the question alone, such as the type of an expression. Each action of a
 * table, and each of its shards, asks the same questions again. Failures are not remembered.
 *
 * <p>Thread safety: any thread.
 *
 * @param <V> an answer, which nobody changes. The length of its text counts as its size
 */
public final class KnownAnswers<V> {
    /** Beyond this size of all questions and answers, the least recently used are forgotten. */
    static final int MAX_CHARS = 1 << 19;

    private record Known<V>(V answer, long chars) {}

    private final LinkedHashMap<String, Known<V>> known = new LinkedHashMap<>();
    private long chars;

    public V get(String question, Supplier<V> ask) {
        V answer = find(question);
        if (answer != null) return answer;
        answer = ask.get();
        add(
                question,
                new Known<>(answer, (long) question.length() + answer.toString().length()));
        return answer;
    }

    private synchronized @Nullable V find(String question) {
        Known<V> found = known.get(question);
        if (found == null) return null;
        known.putLast(question, found);
        return found.answer();
    }

    private synchronized void add(String question, Known<V> answer) {
        if (answer.chars() > MAX_CHARS || known.putIfAbsent(question, answer) != null) return;
        chars += answer.chars();
        while (chars > MAX_CHARS) chars -= known.pollFirstEntry().getValue().chars();
    }
}
