package io.mobula.output;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Output of one job's tasks and actors in this process. Writes it to a log on disk and queues it for the driver. Thread safe. */
final class JobOutput {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS", Locale.ROOT);

    /** A formatted time, reused for lines of the same millisecond. */
    private record Stamp(long millis, String text) {
        static Stamp of(long millis) {
            return new Stamp(
                    millis,
                    LocalDateTime.ofInstant(Instant.ofEpochMilli(millis), ZoneId.systemDefault())
                            .format(TIME));
        }
    }

    /** File with the id of the submitted job, by which users ask for the output. */
    static final String NAME_FILE = "submitted-as";

    /** Makes room on disk when a job prints for the first time, and returns the largest size of its log. */
    interface Room {
        long bytes() throws IOException;
    }

    private final Path folder;
    private final Room room;
    private final PendingLines pending;
    private final Function<PendingLines, CompletableFuture<Void>> announcer;

    /** Completes when lines no longer wait for the announcement; null before the first line. Written with the lock of this object. */
    private volatile @Nullable CompletableFuture<Void> announced;

    private volatile Stamp stamp = Stamp.of(0);

    // Written with the lock of this object, read without it: the code that makes room on disk reads it while it holds
    // another lock, and taking both in that order could cause a deadlock.
    private volatile Optional<OutputLog> file = Optional.empty();
    private volatile Optional<String> submittedAs = Optional.empty();
    private boolean over;

    /** @param announcer called for the first line; see {@link TaskOutputs.Sender} */
    JobOutput(
            Path folder,
            Room room,
            PendingLines.Bound bound,
            Function<PendingLines, CompletableFuture<Void>> announcer) {
        this.announcer = announcer;
        this.folder = folder;
        this.room = room;
        this.pending = new PendingLines(bound);
    }

    Path folder() {
        return folder;
    }

    Optional<OutputLog> file() {
        return file;
    }

    /** Records the id of the submitted job. */
    synchronized void named(String name) throws IOException {
        submittedAs = Optional.of(name);
        if (file.isPresent()) Files.writeString(folder.resolve(NAME_FILE), name);
    }

    /** Takes a line. In the log it looks like {@code 2026-11-25 04:42:27.106 (fit node-2) epoch 3}. */
    void printed(Printed.Line line) {
        String text = time(System.currentTimeMillis()) + " (" + line.label() + ") " + line.text() + "\n";
        try {
            Optional<OutputLog> into = opened();
            if (into.isPresent()) into.get().append(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
        } catch (IOException full) {
            // The disk is full, for example. The driver still gets the line.
        }
        pending.add(line);
        CompletableFuture<Void> known = announced;
        (known == null ? announce() : known).join();
    }

    private synchronized CompletableFuture<Void> announce() {
        CompletableFuture<Void> known = announced;
        if (known == null) announced = known = announcer.apply(pending);
        return known;
    }

    private String time(long millis) {
        Stamp now = stamp;
        if (now.millis() != millis) stamp = now = Stamp.of(millis);
        return now.text();
    }

    private synchronized Optional<OutputLog> opened() throws IOException {
        if (file.isPresent() || over) return file;
        file = Optional.of(OutputLog.open(folder, room.bytes()));
        if (submittedAs.isPresent()) Files.writeString(folder.resolve(NAME_FILE), submittedAs.get());
        return file;
    }

    void end() throws IOException {
        pending.mute();
        Optional<OutputLog> last;
        synchronized (this) {
            over = true;
            last = file;
        }
        if (last.isPresent()) last.get().close();
    }
}
