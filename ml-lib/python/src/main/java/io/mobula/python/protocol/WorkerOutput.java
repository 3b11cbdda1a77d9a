package io.mobula.python.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads one output of a worker in whole lines, and remembers its end for the report of a crash. */
final class WorkerOutput {
    private static final int MAX_LINE_BYTES = 1 << 14;

    /** More than a socket holds. A worker that prints without a pause must not keep its caller from an interrupt. */
    private static final int MAX_BYTES_AT_ONCE = 1 << 22;

    private static final Pattern FRAME =
            Pattern.compile("(?:Current thread|Stack) .*\\n((?:  File .*\\n)+)", Pattern.UNIX_LINES);

    private final ByteBuffer line = ByteBuffer.allocate(MAX_LINE_BYTES);
    private volatile String tail = "";

    final SocketChannel channel;
    private final boolean isError;

    WorkerOutput(SocketChannel channel, boolean isError) {
        this.channel = channel;
        this.isError = isError;
    }

    /** Passes on what has arrived. Returns false at the end of the output. */
    boolean read(Consumer<Message.Printed> lines) {
        try {
            return copyTo(lines);
        } catch (IOException closed) {
            return false;
        }
    }

    private boolean copyTo(Consumer<Message.Printed> lines) throws IOException {
        for (int copied = 0; copied < MAX_BYTES_AT_ONCE; ) {
            int count = channel.read(line);
            if (count <= 0) return count == 0;
            copied += count;
            int end = line.position();
            while (end > 0 && line.get(end - 1) != '\n' && line.get(end - 1) != '\r') end--;
            if (end > 0 || !line.hasRemaining()) lines.accept(take(end > 0 ? end : line.position()));
        }
        return true;
    }

    private Message.Printed take(int count) {
        byte[] bytes = Arrays.copyOf(line.array(), count);
        String last = tail + new String(bytes, UTF_8);
        tail = last.substring(Math.max(0, last.length() - MAX_LINE_BYTES));
        line.flip().position(count).compact();
        return new Message.Printed(isError, MemorySegment.ofArray(bytes));
    }

    void endLine(Consumer<Message.Printed> lines) {
        if (line.position() > 0) lines.accept(take(line.put((byte) '\n').position()));
    }

    void forget() {
        tail = "";
    }

    /** The innermost frames from the report of Python's {@code faulthandler}, if the worker has printed one. */
    Optional<String> crashPlace() {
        Matcher report = FRAME.matcher(tail);
        if (!report.find()) return Optional.empty();
        return Optional.of(report.group(1)
                        .lines()
                        .takeWhile(frame -> !frame.contains("/mobula/_worker/"))
                        .limit(3)
                        .map(String::strip)
                        .collect(Collectors.joining(", called from ")))
                .filter(frames -> !frames.isEmpty());
    }
}
