package io.mobula.journal;

import io.mobula.api.spi.SavedValue;
import io.mobula.system.Threads;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The journal and the state of the control log at one moment, as files that the journal's leader keeps until
 * {@link #close}. Nodes delete no durable value meanwhile. Thread safety: any thread; methods block.
 */
public final class JournalExport implements AutoCloseable {
    static final String CONTROL_STATE = "control-state";
    static final String KEPT_FILES = "kept-files";
    static final String TOKEN_CHECK = "token-check";
    private static final Duration ANSWER_LIMIT = Duration.ofMinutes(2);
    private static final Duration END_LIMIT = Duration.ofSeconds(2);

    private final LeaderConnection connection;
    private final UUID id = UUID.randomUUID();
    private final List<String> names;
    private final ScheduledExecutorService renewals;

    JournalExport(LeaderConnection connection) throws IOException {
        this.connection = connection;
        names = Encoder.getList(ask(Protocol.EXPORT, _ -> {}), Encoder::getText);
        renewals = Threads.scheduler("mobula-export-lease");
        long seconds = JournalExports.LEASE.toSeconds() / 6;
        var _ = renewals.scheduleWithFixedDelay(this::renew, seconds, seconds, TimeUnit.SECONDS);
    }

    /** The names of the files of a {@linkplain JournalReplica#snapshot snapshot}. */
    public List<String> journalFiles() {
        return names.stream()
                .filter(name -> !List.of(CONTROL_STATE, KEPT_FILES, TOKEN_CHECK).contains(name))
                .toList();
    }

    /** A text that recognizes the cluster's token, which the client may not have. */
    public String tokenCheck() throws IOException {
        return new String(readAll(TOKEN_CHECK), StandardCharsets.UTF_8);
    }

    public byte[] controlState() throws IOException {
        return readAll(CONTROL_STATE);
    }

    public List<SavedValue.File> keptFiles() throws IOException {
        return Encoder.getList(ByteBuffer.wrap(readAll(KEPT_FILES)), Encoder::getFile);
    }

    private byte[] readAll(String name) throws IOException {
        var bytes = new ByteArrayOutputStream();
        copy(name, bytes);
        return bytes.toByteArray();
    }

    public void copy(String name, OutputStream target) throws IOException {
        long offset = 0;
        for (byte[] chunk = read(name, 0); chunk.length > 0; chunk = read(name, offset)) {
            target.write(chunk);
            offset += chunk.length;
        }
    }

    /** Throws if the leader does not keep the export any more. */
    public void requireOpen() throws IOException {
        var _ = read(HeadFile.NAME, 0);
    }

    private void renew() {
        try {
            requireOpen();
        } catch (IOException lost) {
            // The reader gets the same failure if it needs the export again.
        }
    }

    private byte[] read(String name, long offset) throws IOException {
        return Encoder.getBytes(ask(Protocol.EXPORT_READ, out -> {
            out.putInt(names.indexOf(name));
            out.putLong(offset);
        }));
    }

    /** An answer begins with a list that has the reason of a failure, or is empty. */
    private ByteBuffer ask(int kind, Consumer<Encoder> arguments) throws IOException {
        try {
            ByteBuffer in = connection
                    .ask(kind, out -> {
                        out.putId(id);
                        arguments.accept(out);
                    })
                    .orTimeout(ANSWER_LIMIT.toSeconds(), TimeUnit.SECONDS)
                    .join();
            List<String> failure = Encoder.getList(in, Encoder::getText);
            if (failure.isEmpty()) return in;
            throw new IOException(connection.leader() + " cannot send the journal: " + failure.getFirst());
        } catch (CompletionException failed) {
            if (failed.getCause() instanceof RuntimeException refusal) throw refusal;
            throw new IOException(
                    "the journal's leader has not answered for %d s".formatted(ANSWER_LIMIT.toSeconds()), failed);
        }
    }

    @Override
    public void close() {
        renewals.shutdownNow();
        var _ = connection
                .ask(Protocol.EXPORT_END, out -> out.putId(id))
                .orTimeout(END_LIMIT.toSeconds(), TimeUnit.SECONDS)
                .handle((_, _) -> true) // without an answer, the lease ends it
                .join();
    }
}
