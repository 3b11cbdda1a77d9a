package io.mobula.run.log;

import io.mobula.api.spi.Journal;
import io.mobula.run.record.RecordJournal;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Says which source owns a workflow or a deployment.
 *
 * @param source a name that a user has chosen, or a place that begins with its kind and a colon, such as {@code git:}
 * @param file the place of the file with the definition; empty for a program
 * @param facts for a workflow, the size of each of its pools; for a deployment, its applied state
 */
public record Claim(String source, Optional<String> file, SortedMap<String, String> facts) {
    public enum Kind {
        WORKFLOW,
        DEPLOYMENT;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        public String stream(String name) {
            return Streams.CLAIM.of(word(), name);
        }
    }

    /** A claim as it was read from the journal. */
    public record Stored(Claim claim, long version) {
        private static Stored of(Journal.Stream stream) {
            var in = new RecordReader(stream.header());
            return new Stored(
                    new Claim(in.text(), in.optional(RecordReader::text), in.sortedMap(RecordReader::text)),
                    stream.version());
        }
    }

    public static Optional<Stored> find(RecordJournal journal, Kind kind, String name) {
        return journal.find(kind.stream(name)).map(Stored::of);
    }

    /** The claims of one kind, by the names of their definitions. */
    public static SortedMap<String, Stored> all(RecordJournal journal, Kind kind) {
        var all = new TreeMap<String, Stored>();
        journal.forEach(kind.stream(""), stream -> all.put(Streams.lastPart(stream), Stored.of(stream)));
        return all;
    }

    /** The claim that a workflow had when it was last pruned or unregistered. It may have a new one. */
    public static Optional<Claim> former(RecordJournal journal, String workflow) {
        return journal.find(Streams.FORMER_CLAIM.of(workflow))
                .map(stream -> Stored.of(stream).claim());
    }

    /** All {@linkplain #former former} claims, by the names of their workflows. */
    public static SortedMap<String, Claim> allFormer(RecordJournal journal) {
        var all = new TreeMap<String, Claim>();
        journal.forEach(
                Streams.FORMER_CLAIM.of(),
                stream -> all.put(Streams.lastPart(stream), Stored.of(stream).claim()));
        return all;
    }

    /** Whether a user has chosen the name of the source. */
    public boolean isNamed() {
        return !source.contains(":");
    }

    public byte[] toBytes() {
        return new RecordWriter()
                .text(source)
                .optional(file, RecordWriter::text)
                .map(facts, RecordWriter::text)
                .toBytes();
    }
}
