package io.mobula.journal;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.RecordTranslator;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The form in which one reader gets the journal's headers and records. A translation may shorten a page, and readers
 * take a short page for the last one, so pages are filled up again.
 */
public record RecordView(RecordTranslator translator) {
    /** The bytes as they are stored. */
    public static final RecordView STORED = new RecordView((_, record) -> record);

    /** Gives one page of stored records from an index on. */
    interface RecordPages<E extends Exception> {
        List<byte[]> from(long index) throws E;
    }

    /** The view for the libraries of the releases before {@link RecordTranslator#UNTIL_PROTOCOL}. */
    public static RecordView ofEarlierRelease() {
        final class Loaded {
            // A node without the libraries has no translator, and passes on what programs have written.
            static final RecordView VIEW = ServiceLoader.load(RecordTranslator.class, RecordView.class.getClassLoader())
                    .findFirst()
                    .map(RecordView::new)
                    .orElse(STORED);
        }
        return Loaded.VIEW;
    }

    Journal.Stream of(Journal.Stream stream) {
        byte[] header = translator.forEarlierRelease(stream.name(), stream.header());
        return new Journal.Stream(stream.name(), stream.version(), header, stream.records(), stream.sizeBytes());
    }

    Journal.Changes of(Journal.Changes all, Predicate<String> shows) {
        var shown = new ArrayList<Journal.Stream>();
        for (Journal.Stream stream : all.changed()) if (shows.test(stream.name())) shown.add(of(stream));
        return new Journal.Changes(shown, all.streams(), all.last(), all.lastTransaction());
    }

    /** @param pages gives the stored streams after a name */
    List<Journal.Stream> list(Function<String, List<Journal.Stream>> pages, String after, Predicate<String> shows) {
        var page = new ArrayList<Journal.Stream>();
        long bytes = 0;
        for (String from = after; ; ) {
            List<Journal.Stream> found = pages.apply(from);
            long foundBytes = 0;
            for (Journal.Stream stream : found) {
                foundBytes += sizeOf(stream);
                if (!shows.test(stream.name())) continue;
                page.add(of(stream));
                bytes += sizeOf(page.getLast());
            }
            if (!isFull(found.size(), foundBytes) || isFull(page.size(), bytes)) return page;
            from = found.getLast().name();
        }
    }

    <E extends Exception> List<byte[]> read(String stream, RecordPages<E> pages, long from) throws E {
        var page = new ArrayList<byte[]>();
        for (long bytes = 0; ; ) {
            List<byte[]> found = pages.from(from + page.size());
            long foundBytes = 0;
            for (byte[] record : found) {
                foundBytes += record.length;
                page.add(translator.forEarlierRelease(stream, record));
                bytes += page.getLast().length;
            }
            if (!isFull(found.size(), foundBytes) || isFull(page.size(), bytes)) return page;
        }
    }

    private static long sizeOf(Journal.Stream stream) {
        return (long) stream.name().length() + stream.header().length;
    }

    private static boolean isFull(int items, long bytes) {
        return items >= Journal.PAGE_ITEMS || bytes >= Journal.PAGE_BYTES;
    }
}
