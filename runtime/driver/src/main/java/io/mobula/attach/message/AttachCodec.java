package io.mobula.attach.message;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.mobula.call.Token;
import io.mobula.control.codec.ControlFormat;
import io.mobula.report.TaskRow;
import io.mobula.submit.message.SubmitAsk;
import io.mobula.watch.WatchAsk;
import io.mobula.wire.message.Conversion;
import io.mobula.wire.message.RecordFormat;
import java.time.Duration;
import java.util.Optional;

/** Converts {@link ToNode} and {@link ToDriver} messages to bytes and back. */
public final class AttachCodec {
    /** The id of messages that are neither questions nor answers. */
    public static final long NO_ID = 0;

    private static final RecordFormat FORMAT = new RecordFormat(AttachCodec::conversionOf, new StartRecords());

    public record Numbered<T>(long id, T message) {}

    record ForNode(long id, ToNode message) {}

    record ForDriver(long id, ToDriver message) {}

    /** A filter without its predicate, which only the node sets. An empty job or name matches all tasks. */
    private record SentFilter(String job, Optional<TaskRow.State> state, String name, boolean skipsUnlisted) {
        static SentFilter of(WatchAsk.Filter filter) {
            return new SentFilter(
                    filter.job().orElse(""), filter.state(), filter.name().orElse(""), filter.skipsUnlisted());
        }

        WatchAsk.Filter filter() {
            return new WatchAsk.Filter(given(job), state, given(name), skipsUnlisted, WatchAsk.Filter.ALL_JOBS);
        }

        private static Optional<String> given(String text) {
            return text.isEmpty() ? Optional.empty() : Optional.of(text);
        }
    }

    private AttachCodec() {}

    private static Optional<Conversion<?, ?>> conversionOf(Class<?> type) {
        if (type == Token.class)
            return Optional.of(new Conversion<>(Token.class, ByteString.class, Token::bytes, Token::of));
        if (type == WatchAsk.Filter.class)
            return Optional.of(
                    new Conversion<>(WatchAsk.Filter.class, SentFilter.class, SentFilter::of, SentFilter::filter));
        return ControlFormat.conversionOf(type);
    }

    public static byte[] encode(long id, ToNode message) {
        return FORMAT.encode(new ForNode(id, message), ForNode.class);
    }

    public static byte[] encode(long id, ToDriver message) {
        return FORMAT.encode(new ForDriver(id, message), ForDriver.class);
    }

    public static Numbered<ToNode> toNode(byte[] bytes) throws AttachProtocolException {
        try {
            ForNode sent = FORMAT.decode(bytes, ForNode.class);
            return new Numbered<>(sent.id, checked(sent.message));
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            throw new AttachProtocolException("the bytes are not a message to a node: " + e.getMessage());
        }
    }

    public static Numbered<ToDriver> toDriver(byte[] bytes) throws AttachProtocolException {
        try {
            ForDriver sent = FORMAT.decode(bytes, ForDriver.class);
            return new Numbered<>(sent.id, sent.message);
        } catch (InvalidProtocolBufferException e) {
            throw new AttachProtocolException("the bytes are not a message from a node: " + e.getMessage());
        }
    }

    /** Refuses impossible numbers, and limits the size of the answer. */
    private static ToNode checked(ToNode message) {
        return switch (message) {
            case ToNode.ResumeJob resume
            when resume.confirmed() < 0 || resume.confirmed() > resume.known().deaths() ->
                throw new IllegalArgumentException(
                        "it has heard " + resume.known().deaths() + " deaths and confirms " + resume.confirmed());
            case ToNode.Submitted(SubmitAsk.Read read)
            when hasNegativeNumber(read) ->
                throw new IllegalArgumentException("a request for output with a negative number");
            case ToNode.Memory(int top) -> new ToNode.Memory(Math.clamp(top, 0, MemoryReports.MAX_OBJECTS));
            case ToNode.Watch(WatchAsk ask) -> new ToNode.Watch(limited(ask));
            default -> message;
        };
    }

    private static boolean hasNegativeNumber(SubmitAsk.Read read) {
        long from = switch (read.from()) {
            case SubmitAsk.From.Offset(long offset) -> offset;
            case SubmitAsk.From.Tail(int lines) -> lines;
        };
        return from < 0 || read.reading().patience().isNegative();
    }

    private static WatchAsk limited(WatchAsk ask) {
        return switch (ask) {
            case WatchAsk.Tasks tasks ->
                new WatchAsk.Tasks(tasks.filter(), tasks.scope(), tasks.after(), limited(tasks.most()));
            case WatchAsk.Objects(int most) -> new WatchAsk.Objects(limited(most));
            case WatchAsk.Events(long after, long since, int most) -> new WatchAsk.Events(after, since, limited(most));
            case WatchAsk.Spans(int most) -> new WatchAsk.Spans(limited(most));
            case WatchAsk.Profile(Duration time) when time.isNegative() -> new WatchAsk.Profile(Duration.ZERO);
            default -> ask;
        };
    }

    private static int limited(int asked) {
        return Math.clamp(asked, 0, WatchAsk.MOST_SPANS);
    }
}
