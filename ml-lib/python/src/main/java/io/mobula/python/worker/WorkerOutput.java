package io.mobula.python.worker;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Prints the output of a worker in whole lines, and remembers its end for the report of a crash. */
final class WorkerOutput {
    private static final int MAX_LINE_BYTES = 1 << 14;

    /** More than a socket holds. A worker that prints without a pause must not keep its caller from an interrupt. */
    private static final int MAX_BYTES_AT_ONCE = 1 << 22;

    private static final Pattern FRAME =
            Pattern.compile("(?:Current thread|Stack) .*\\n((?:  File .*\\n)+)", Pattern.UNIX_LINES);

    private final ByteBuffer line = ByteBuffer.allocate(MAX_LINE_BYTES);
    private String tail = "";

    /** Prints what has arrived. Returns false at the end of the output. */
    boolean copyFrom(SocketChannel output) throws IOException {
        for (int copied = 0; copied < MAX_BYTES_AT_ONCE; ) {
            int count = output.read(line);
            if (count <= 0) return count == 0;
            copied += count;
            int end = line.position();
            while (end > 0 && line.get(end - 1) != '\n' && line.get(end - 1) != '\r') end--;
            if (end > 0 || !line.hasRemaining()) print(end > 0 ? end : line.position());
        }
        return true;
    }

    private void print(int count) {
        System.out.write(line.array(), 0, count);
        tail += new String(line.array(), 0, count, UTF_8);
        tail = tail.substring(Math.max(0, tail.length() - MAX_LINE_BYTES));
        line.flip().position(count).compact();
    }

    /** Ends a line without a line feed, which would otherwise go to the next task. */
    void endLine() {
        if (line.position() > 0) print(line.put((byte) '\n').position());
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
