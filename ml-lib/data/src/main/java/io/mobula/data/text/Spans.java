package io.mobula.data.text;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;

/** The places where a text file can be divided into shards. A survey adds each row. */
public final class Spans implements Serializable {
    private static final long serialVersionUID = 1L;

    /** Each span of a packed file unpacks all that lies before it, so their number is limited. */
    private static final int MAX_PACKED_SPANS = 16;

    /** Whole rows, from the first byte of one to the first byte after them. */
    public record Span(long start, long end, long line, long rows) implements Serializable {
        public long bytes() {
            return end - start;
        }

        Span then(Span next) {
            return new Span(start, next.end, line, rows + next.rows);
        }
    }

    private final long maxBytes;
    private final ArrayList<Span> spans = new ArrayList<>();

    public Spans(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    public void addRow(long start, long end, long line) {
        var row = new Span(start, end, line, 1);
        if (spans.isEmpty() || spans.getLast().bytes() >= maxBytes) spans.add(row);
        else spans.set(spans.size() - 1, spans.getLast().then(row));
    }

    /** Adds the spans of the next range, whose lines were counted without the given number of lines before it. */
    public void addAll(Spans later, long lines) {
        for (Span span : later.spans) spans.add(new Span(span.start, span.end, span.line + lines, span.rows));
    }

    public long rows() {
        return spans.stream().mapToLong(Span::rows).sum();
    }

    public List<Span> of(TextFile file) {
        if (file.isSeekable() || spans.size() <= MAX_PACKED_SPANS) return List.copyOf(spans);
        int joined = Math.ceilDiv(spans.size(), MAX_PACKED_SPANS);
        var fewer = new ArrayList<Span>();
        for (int i = 0; i < spans.size(); i++)
            fewer.add(i % joined == 0 ? spans.get(i) : fewer.removeLast().then(spans.get(i)));
        return fewer;
    }
}
