package io.mobula.entries;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Reads several layers as one: each name once, with the value or removal of the newest layer that has it. */
final class MergedEntries extends Spliterators.AbstractSpliterator<Entry> {
    /** @param age the layer's place in the list */
    private record Head(Entry entry, int age, Iterator<Entry> rest) {}

    private final PriorityQueue<Head> heads = new PriorityQueue<>(
            Comparator.comparing((Head head) -> head.entry.name(), Entry.ORDER).thenComparingInt(Head::age));

    private MergedEntries() {
        super(Long.MAX_VALUE, Spliterator.ORDERED);
    }

    /** @param layers the newest first */
    static Stream<Entry> from(byte[] name, List<? extends Layer> layers) {
        var merged = new MergedEntries();
        for (int age = 0; age < layers.size(); age++)
            merged.advance(age, layers.get(age).from(name));
        return StreamSupport.stream(merged, false);
    }

    private void advance(int age, Iterator<Entry> entries) {
        if (entries.hasNext()) heads.add(new Head(entries.next(), age, entries));
    }

    @Override
    public boolean tryAdvance(Consumer<? super Entry> action) {
        if (heads.isEmpty()) return false;
        Entry newest = heads.element().entry;
        while (!heads.isEmpty() && Arrays.equals(heads.element().entry.name(), newest.name())) {
            Head head = heads.remove();
            advance(head.age, head.rest);
        }
        action.accept(newest);
        return true;
    }
}
