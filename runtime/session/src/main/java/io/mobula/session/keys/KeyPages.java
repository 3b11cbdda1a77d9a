package io.mobula.session.keys;

import io.mobula.api.spi.ShardRequest;
import io.mobula.entries.Entry;
import io.mobula.session.CellRef;
import io.mobula.session.MobulaSession;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Lists keys in their order, by merging the pages of all shards. */
final class KeyPages extends Spliterators.AbstractSpliterator<String> {
    static final int PAGE_KEYS = 500;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Head(byte[] order, List<String> page, int index, int shard) {
        String key() {
            return page.get(index);
        }
    }

    /** Asks a shard for its keys after the given one. The result waits for the answer. */
    interface Source {
        Supplier<List<String>> ask(int shard, String after);
    }

    private final Source source;
    private final PriorityQueue<Head> heads = new PriorityQueue<>(Comparator.comparing(Head::order, Entry.ORDER));

    private KeyPages(Source source) {
        super(Long.MAX_VALUE, Spliterator.ORDERED);
        this.source = source;
    }

    static Stream<String> sorted(MobulaSession session, GroupName group, String prefix) {
        KeyClient client = KeyClient.of(session, group);
        return sorted(client.shards(), "", (shard, after) -> {
            CellRef<List<String>> page =
                    Questions.ask(session, client.route(shard), new ShardRequest.ListKeys(prefix, after));
            return page::get;
        });
    }

    static Stream<String> sorted(int shards, String after, Source source) {
        var pages = new KeyPages(source);
        List<Supplier<List<String>>> first = IntStream.range(0, shards)
                .mapToObj(shard -> source.ask(shard, after))
                .toList();
        for (int shard = 0; shard < first.size(); shard++)
            pages.add(first.get(shard).get(), 0, shard);
        return StreamSupport.stream(pages, false);
    }

    private void add(List<String> page, int index, int shard) {
        if (index < page.size())
            heads.add(new Head(page.get(index).getBytes(StandardCharsets.UTF_8), page, index, shard));
    }

    @Override
    public boolean tryAdvance(Consumer<? super String> action) {
        Head head = heads.poll();
        if (head == null) return false;
        if (head.index + 1 == PAGE_KEYS) add(source.ask(head.shard, head.key()).get(), 0, head.shard);
        else add(head.page, head.index + 1, head.shard);
        action.accept(head.key());
        return true;
    }
}
