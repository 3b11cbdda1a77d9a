package io.mobula.api.spi;

import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies a span and its trace, as in W3C Trace Context.
 *
 * @param sampled whether the spans of the trace are recorded
 * @param state the text of {@code tracestate}, which is passed on unread; may be empty
 */
public record TraceContext(long traceHigh, long traceLow, long span, boolean sampled, String state) {
    private static final int MOST_STATE_CHARS = 512;
    private static final int HEX = 16;

    /** Version, the two halves of the trace's id, the span's id, flags, and the fields of later versions. */
    private static final Pattern PARENT =
            Pattern.compile("(?!ff)(\\p{XDigit}{2})-([0-9a-f]{16})([0-9a-f]{16})-([0-9a-f]{16})-([0-9a-f]{2})(-.*)?");

    /** Drops a state that is too long. */
    public TraceContext {
        if (state.length() > MOST_STATE_CHARS) state = "";
    }

    /** Reads the two headers. Empty if {@code traceparent} is not valid. */
    public static Optional<TraceContext> parse(String traceparent, String tracestate) {
        Matcher fields = PARENT.matcher(traceparent.strip());
        if (!fields.matches() || (fields.group(1).equals("00") && fields.group(6) != null)) return Optional.empty();
        long high = Long.parseUnsignedLong(fields.group(2), HEX);
        long low = Long.parseUnsignedLong(fields.group(3), HEX);
        long span = Long.parseUnsignedLong(fields.group(4), HEX);
        boolean sampled = (Integer.parseInt(fields.group(5), HEX) & 1) != 0;
        return (high == 0 && low == 0) || span == 0
                ? Optional.empty()
                : Optional.of(new TraceContext(high, low, span, sampled, tracestate));
    }

    /** Reads the headers of a request. Empty if it has no valid {@code traceparent}. */
    public static Optional<TraceContext> ofHeaders(Function<String, Optional<String>> header) {
        return header.apply("traceparent")
                .flatMap(parent -> parse(parent, header.apply("tracestate").orElse("")));
    }

    /** A random id for a span or for half a trace. It is never 0, which means none. */
    public static long randomId() {
        long id = ThreadLocalRandom.current().nextLong();
        return id == 0 ? 1 : id;
    }

    /** The context of another span in the same trace. */
    public TraceContext withSpan(long other) {
        return new TraceContext(traceHigh, traceLow, other, sampled, state);
    }

    public String traceparent() {
        HexFormat hex = HexFormat.of();
        return "00-" + hex.toHexDigits(traceHigh) + hex.toHexDigits(traceLow) + "-" + hex.toHexDigits(span)
                + (sampled ? "-01" : "-00");
    }
}
