package io.mobula.core.control;

import io.mobula.core.message.DurableValue;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One part of a node's question to the leader: which of my copies does the log name, and which values must I keep (KEEP-7)?
 *
 * @param after earlier parts have dealt with all hashes up to this one; empty in the first part
 * @param copies the hashes of the next copies, in order
 */
public record ValueQuestion(String after, List<String> copies) {
    /** The most hashes in one question or answer, which is then about 80 kB. */
    public static final int PART = 1_000;

    public ValueQuestion {
        copies = List.copyOf(copies);
    }

    /** The first part of the question about these copies. */
    public static ValueQuestion about(NavigableSet<String> all) {
        return after("", all);
    }

    /** The part that follows this one; empty if the answer is the last. */
    public Optional<ValueQuestion> next(List<DurableValue> answer, NavigableSet<String> all) {
        Optional<String> asked = copies.size() < PART ? Optional.empty() : Optional.of(copies.getLast());
        Optional<String> answered = answer.size() < PART
                ? Optional.empty()
                : Optional.of(answer.getLast().sha256());
        return Stream.concat(asked.stream(), answered.stream())
                .min(Comparator.naturalOrder())
                .map(done -> after(done, all));
    }

    private static ValueQuestion after(String done, NavigableSet<String> all) {
        return new ValueQuestion(
                done, all.tailSet(done, false).stream().limit(PART).toList());
    }
}
