package io.mobula.run.log;

import io.mobula.run.record.RecordCodec;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The records of one run in memory, without the files of its large values.
 *
 * <p>As a file it is a ZIP archive with the entries {@code summary}, {@code ending}, {@code commands} and
 * {@code events}. Each holds records as the journal does, every one after its length in four bytes, the highest first.
 */
public record RunCopy(RunSummary summary, Optional<Ending> ending, Commands commands, List<byte[]> events) {
    /** Copies a run, which may continue meanwhile. Empty if it does not exist. */
    public static Optional<RunCopy> of(RunStore store, String id) {
        String stream = Streams.EVENTS.of(id);
        for (var run = store.find(id); run.isPresent(); run = store.find(id)) {
            var events = new ArrayList<byte[]>();
            store.journal().readBytes(stream, 0, events::add);
            var copy = new RunCopy(run.get().summary(), store.ending(id), store.commands(id), events);
            boolean compacted = !events.isEmpty()
                    && store.journal().pageOfBytes(stream, 0).stream()
                            .limit(1)
                            .noneMatch(first -> Arrays.equals(first, events.getFirst()));
            if (!compacted && store.find(id).equals(run)) return Optional.of(copy);
        }
        return Optional.empty();
    }

    /** Copies a live run while nobody writes its events. Empty if it does not exist. */
    public static Optional<RunCopy> ofResting(RunStore store, String id) {
        var events = new ArrayList<byte[]>();
        store.journal().readBytes(Streams.EVENTS.of(id), 0, events::add);
        Commands commands = store.commands(id);
        return store.find(id).map(run -> new RunCopy(run.summary(), Optional.empty(), commands, events));
    }

    /** Fails if the file exists. */
    public void write(Path file) throws IOException {
        write(Files.newOutputStream(file, StandardOpenOption.CREATE_NEW));
    }

    /** Writes the archive, and closes the stream. */
    public void write(OutputStream out) throws IOException {
        try (var zip = new ZipOutputStream(new BufferedOutputStream(out))) {
            writeEntry(zip, "summary", List.of(RecordCodec.bytes(summary)));
            writeEntry(zip, "ending", ending.stream().map(RecordCodec::bytes).toList());
            writeEntry(
                    zip,
                    "commands",
                    commands.all().stream().map(RecordCodec::bytes).toList());
            writeEntry(zip, "events", events);
        }
    }

    public static RunCopy read(Path file) throws IOException {
        var entries = new HashMap<String, byte[]>();
        try (var zip = new ZipInputStream(Files.newInputStream(file))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry())
                entries.put(entry.getName(), zip.readAllBytes());
        }
        return new RunCopy(
                RecordCodec.read(
                        records(entries.get("summary")).stream().findFirst().orElseThrow(RunCopy::malformed),
                        RunSummary.class),
                records(entries.get("ending")).stream()
                        .findFirst()
                        .map(record -> RecordCodec.read(record, Ending.class)),
                new Commands(records(entries.get("commands")).stream()
                        .map(record -> RecordCodec.read(record, RunCommand.class))
                        .toList()),
                records(entries.get("events")));
    }

    private static void writeEntry(ZipOutputStream zip, String name, List<byte[]> records) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        var out = new DataOutputStream(zip);
        for (byte[] record : records) {
            out.writeInt(record.length);
            out.write(record);
        }
    }

    private static List<byte[]> records(byte @Nullable [] entry) throws IOException {
        if (entry == null) throw malformed();
        var records = new ArrayList<byte[]>();
        for (var in = ByteBuffer.wrap(entry); in.hasRemaining(); ) {
            if (in.remaining() < Integer.BYTES) throw malformed();
            int length = in.getInt();
            if (length < 0 || length > in.remaining()) throw malformed();
            records.add(new byte[length]);
            in.get(records.getLast());
        }
        return records;
    }

    private static IOException malformed() {
        return new IOException("it is not a complete file from `mobula runs export`");
    }
}
