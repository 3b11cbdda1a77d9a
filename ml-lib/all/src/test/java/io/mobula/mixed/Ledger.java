package io.mobula.mixed;

import io.mobula.api.Restorable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The state of actors and keys. Callers append 0, 1, 2 and so on, which shows each lost, doubled or reordered call. */
final class Ledger implements Restorable<List<Integer>> {
    private final List<Integer> entries = new ArrayList<>();

    /** The right entries after this many calls. */
    static List<Integer> after(int calls) {
        return IntStream.range(0, calls).boxed().toList();
    }

    /** Returns the position of the entry. */
    int append(int entry) {
        entries.add(entry);
        return entries.size() - 1;
    }

    @Override
    public List<Integer> snapshot() {
        return entries;
    }

    @Override
    public void restore(List<Integer> saved) {
        entries.addAll(saved);
    }
}
