package io.mobula.session.map;

import io.mobula.process.RefRegistry;
import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.List;
import java.util.Spliterator;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** The results of a map, one by one. */
@SuppressWarnings("unchecked") // the map's function returns an R
public final class MapResults<R extends @Nullable Object> implements Spliterator<R> {
    private final ParallelMap map;
    private List<?> batch = List.of();
    private int taken;
    private boolean ended;

    private MapResults(ParallelMap map) {
        this.map = map;
    }

    public static <R extends @Nullable Object> List<R> list(ParallelMap map) {
        var all = new ArrayList<R>();
        try {
            for (List<?> next = map.next(); !next.isEmpty(); next = map.next()) all.addAll((List<R>) next);
            return all;
        } finally {
            map.close();
        }
    }

    /** The map ends when the stream is closed or garbage-collected. */
    public static <R extends @Nullable Object> Stream<R> stream(ParallelMap map) {
        var results = new MapResults<R>(map);
        return StreamSupport.stream(results, false).onClose(RefRegistry.whenCollected(results, map::close)::clean);
    }

    @Override
    public boolean tryAdvance(Consumer<? super R> action) {
        if (taken == batch.size() && !ended) {
            try {
                batch = map.next();
            } finally {
                Reference.reachabilityFence(this);
            }
            taken = 0;
            ended = batch.isEmpty();
        }
        if (ended) return false;
        action.accept((R) batch.get(taken++));
        return true;
    }

    /** A split would read ahead without a bound. */
    @Override
    public @Nullable Spliterator<R> trySplit() {
        return null;
    }

    @Override
    public long estimateSize() {
        return Long.MAX_VALUE;
    }

    @Override
    public int characteristics() {
        return ORDERED;
    }
}
