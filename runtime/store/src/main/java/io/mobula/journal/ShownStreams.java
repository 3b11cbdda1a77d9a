package io.mobula.journal;

import io.mobula.api.spi.Journal;
import java.util.ArrayList;
import java.util.List;

/** Leaves out the streams that a client's {@link JournalGuard} hides. */
final class ShownStreams {
    private ShownStreams() {}

    static Journal.Changes of(Journal.Changes all, JournalGuard guard) {
        var shown = new ArrayList<Journal.Stream>();
        for (Journal.Stream stream : all.changed()) if (guard.shows(stream.name())) shown.add(stream);
        return new Journal.Changes(shown, all.streams(), all.last(), all.lastTransaction());
    }

    /** Fills up a page that has lost streams, because readers take a short page for the last one. */
    static List<Journal.Stream> list(SegmentStore store, JournalGuard guard, String prefix, String after) {
        var page = new ArrayList<Journal.Stream>();
        long bytes = 0;
        for (String from = after; ; ) {
            List<Journal.Stream> found = store.list(prefix, from);
            long foundBytes = 0;
            for (Journal.Stream stream : found) {
                long size = (long) stream.name().length() + stream.header().length;
                foundBytes += size;
                if (!guard.shows(stream.name())) continue;
                page.add(stream);
                bytes += size;
            }
            if (!isFull(found.size(), foundBytes) || isFull(page.size(), bytes)) return page;
            from = found.getLast().name();
        }
    }

    private static boolean isFull(int items, long bytes) {
        return items >= Journal.PAGE_ITEMS || bytes >= Journal.PAGE_BYTES;
    }
}
