package io.mobula.migration;

import io.mobula.api.Mobula;
import io.mobula.api.spi.Migration;
import io.mobula.api.spi.StoredForm;
import io.mobula.api.spi.UnreadableRecord;
import io.mobula.api.spi.ValueOutline;
import io.mobula.api.spi.WireReader;
import io.mobula.api.spi.WireWriter;
import io.mobula.migration.checkpoint.EarlierValueReader;
import io.mobula.migration.serve.KeptValues;
import io.mobula.migration.serve.PackedRequests;
import io.mobula.migration.serve.ServeForms;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The service of this module. Thread safety: any thread. */
public final class AllMigrations implements Migration {
    private static final byte NUMBERED_FIELDS = 2;
    private static final byte TODAY = 3;

    private static final int INLINE = 1;
    private static final int INLINE_ENTRY = 1;

    @Override
    public byte[] record(int kind, byte[] old) {
        if (hasFormat(old, TODAY)) return old;
        if (hasFormat(old, NUMBERED_FIELDS)) {
            var in = new WireReader(old);
            var _ = in.varint();
            return bytes(in.smallVarint(), Fields.read(in));
        }
        Format format = formatOf(kind);
        if (format == null) throw new UnreadableRecord("it is in an unknown format");
        return bytes(kind, format.read(old));
    }

    @Override
    public byte[] headerOf(String stream, byte[] old) {
        if (old.length == 0) return old;
        return StreamKinds.of(stream)
                .map(kinds -> orUnchanged(kinds.ofHeader(), old))
                .orElse(old);
    }

    @Override
    public byte[] recordOf(String stream, int index, byte[] old) {
        Optional<StreamKinds> kinds = StreamKinds.of(stream);
        if (kinds.isEmpty()) return old;
        int kind = kinds.get().ofRecord(index, old);
        byte[] today = orUnchanged(kind, old);
        return kind == Kinds.ENVELOPE && !hasFormat(old, TODAY) && hasFormat(today, TODAY)
                ? withEntry(kinds.get().ofEntry(), today)
                : today;
    }

    @Override
    public @Nullable Object checkpoint(byte[] old, ClassLoader program) throws IOException {
        return new EarlierValueReader(program, old).read();
    }

    @Override
    public List<StoredForm> formsOf(Class<?> record) {
        return ServeForms.of(record);
    }

    @Override
    public Object contentOf(Record request) {
        return PackedRequests.content(request);
    }

    /** Release {@code bab90e384} saved pickles of protocol 5, which have these first bytes and this last one. */
    @Override
    public boolean isPickle(ValueOutline outline, byte[] snapshot) {
        return outline.data() instanceof List<?> bytes
                && Collections.indexOfSubList(bytes, List.of((byte) 0x80, (byte) 5)) == 0
                && snapshot[snapshot.length - 1] == '.';
    }

    @Override
    public Object withRefs(Record blueprints, Mobula mobula) {
        return KeptValues.withRefs(blueprints, mobula);
    }

    @Override
    public SavedPaths pathsOf(Map<String, String> facts) {
        return new PathFacts(facts);
    }

    private byte[] withEntry(int kind, byte[] envelope) {
        var in = new WireReader(envelope);
        var _ = in.varint();
        return bytes(
                in.smallVarint(),
                Fields.read(in)
                        .change(
                                INLINE,
                                inline -> new Fields()
                                        .addValue(
                                                INLINE_ENTRY,
                                                orUnchanged(kind, Fields.bytesOf(inline.value(INLINE_ENTRY))))));
    }

    /** One damaged record must not keep the whole journal closed. Its reader gets the failure. */
    private byte[] orUnchanged(int kind, byte[] old) {
        try {
            return record(kind, old);
        } catch (RuntimeException unreadable) {
            return old;
        }
    }

    private static boolean hasFormat(byte[] record, byte format) {
        return record.length > 1 && record[0] == format;
    }

    private static byte[] bytes(int kind, Fields fields) {
        var out = new WireWriter();
        out.varint(TODAY);
        out.varint(kind);
        MovedFacts.reveal(kind, fields).write(out);
        return out.toBytes();
    }

    /** Null for a kind without a positional format. Each group of formats is loaded only if one of its kinds occurs. */
    private static @Nullable Format formatOf(int kind) {
        if (kind < Kinds.REGISTRATION) return RunFormats.ALL.get(kind);
        if (kind < Kinds.ASSET_VERSION) return DefinitionFormats.ALL.get(kind);
        if (kind < Kinds.TRIGGER) return AssetFormats.ALL.get(kind);
        return kind < Kinds.ENVELOPE ? DutyFormats.ALL.get(kind) : LibraryFormats.ALL.get(kind);
    }
}
