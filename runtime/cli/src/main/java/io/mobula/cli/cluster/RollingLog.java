package io.mobula.cli.cluster;

import io.mobula.discovery.ClusterFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;

/** Writes the output of a node to {@code node-1.log}, renames a full file to {@code node-1.log.1}, and keeps the last lines in memory for messages. Thread safe. */
final class RollingLog implements AutoCloseable {
    static final long MAX_FILE_BYTES = 10L << 20;
    static final int MAX_OLD_FILES = 3;
    private static final int REMEMBERED_LINES = 20;

    /** Left out of the remembered lines, from which frames would push the cause of a failure. */
    private static final Pattern STACK_FRAME =
            Pattern.compile("\\s+(at \\S+\\(.*|\\.\\.\\. \\d+ (more|common frames omitted))");

    private final Path file;
    private final long maxFileBytes;
    private final Deque<String> last = new ArrayDeque<>();
    private Writer writer;
    private long written;
    private long lines;
    private boolean up;

    RollingLog(Path file, long maxFileBytes) {
        this.file = file;
        this.maxFileBytes = maxFileBytes;
        try {
            writer = open();
            written = Files.size(file);
        } catch (IOException failed) {
            throw new UncheckedIOException("Cannot write the log " + file, failed);
        }
    }

    /** Copies the stream, line by line, until it ends. */
    void drain(InputStream from) {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(from, StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) add(line);
        } catch (IOException closed) {
            add("(output ended: " + closed.getMessage() + ")");
        }
    }

    synchronized void add(String line) {
        if (!STACK_FRAME.matcher(line).matches()) remember(line);
        lines++;
        if (!up) up = line.contains(ClusterRun.NODE_IS_UP);
        try {
            if (written > maxFileBytes) roll();
            writer.write(line);
            writer.write('\n');
            writer.flush();
            written += line.length() + 1L;
        } catch (IOException full) {
            // The disk is full or the folder was deleted. The node goes on, and its last lines stay in memory.
            String note = "(not logged: " + full.getMessage() + ")";
            if (!last.contains(note)) remember(note);
        }
    }

    private void remember(String line) {
        if (last.size() == REMEMBERED_LINES) last.removeFirst();
        last.addLast(line);
    }

    Path file() {
        return file;
    }

    /** Number of lines that the node has printed. */
    synchronized long lines() {
        return lines;
    }

    /** Whether the node has printed that it is up. */
    synchronized boolean saidUp() {
        return up;
    }

    synchronized List<String> lastLines() {
        return List.copyOf(last);
    }

    @Override
    public synchronized void close() {
        try {
            writer.close();
        } catch (IOException unwritable) {
            remember("(not closed: " + unwritable.getMessage() + ")");
        }
    }

    private void roll() throws IOException {
        writer.close();
        for (int i = MAX_OLD_FILES - 1; i >= 0; i--) {
            if (Files.exists(old(i))) Files.move(old(i), old(i + 1), StandardCopyOption.REPLACE_EXISTING);
        }
        writer = open();
        written = 0;
    }

    private Path old(int index) {
        return index == 0 ? file : file.resolveSibling(file.getFileName() + "." + index);
    }

    private Writer open() throws IOException {
        ClusterFiles.createPrivateFolder(file.toAbsolutePath().getParent());
        return Files.newBufferedWriter(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
