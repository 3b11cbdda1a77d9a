package io.mobula.run.earlier;

import io.mobula.run.record.EarlierRecords;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.UnreadableRecord;
import io.mobula.run.record.WireReader;
import io.mobula.run.record.WireWriter;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates each record with the {@link Format} of its kind. Thread safety: any thread. */
public final class Translator implements EarlierRecords {
    /** By the number of the kind. */
    private static final Map<Integer, Format> FORMATS = Stream.of(
                    RunFormats.ALL, DefinitionFormats.ALL, AssetFormats.ALL, DutyFormats.ALL, LibraryFormats.ALL)
            .flatMap(formats -> formats.entrySet().stream())
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

    @Override
    public byte[] toCurrent(int kind, byte[] earlier) {
        Format format = FORMATS.get(kind);
        if (format == null) throw new UnreadableRecord("it is in an unknown format");
        var out = new WireWriter();
        out.varint(RecordCodec.FORMAT);
        out.varint(kind);
        format.reader().apply(earlier).write(out);
        return out.toBytes();
    }

    @Override
    public byte[] toEarlier(byte[] current) {
        if (!RecordCodec.hasSchema(current)) return current;
        var in = new WireReader(current);
        var _ = in.varint();
        Format format = FORMATS.get(in.smallVarint());
        return format == null ? current : format.writer().apply(Fields.read(in));
    }
}
