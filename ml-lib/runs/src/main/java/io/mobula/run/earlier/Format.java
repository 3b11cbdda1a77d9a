package io.mobula.run.earlier;

import io.mobula.run.record.UnreadableRecord;
import io.mobula.run.record.WireReader;
import io.mobula.run.record.WireWriter;
import java.util.function.Function;

/** How an earlier release wrote one kind of record as a whole. */
record Format(Function<byte[], Fields> reader, Function<Fields, byte[]> writer) {
    private static final int POSITIONAL = 1;

    /** Nothing but a text, which is today's first field. */
    static final Format PLAIN_TEXT =
            new Format(bytes -> new Fields().addValue(1, bytes), fields -> Fields.bytesOf(fields.value(1)));

    /** The byte 1, and then the parts. Bytes after them are ignored. */
    static Format positional(Layout... parts) {
        Layout layout = Layout.of(parts);
        return new Format(
                bytes -> {
                    var in = new WireReader(bytes);
                    long format = in.varint();
                    if (format != POSITIONAL) throw new UnreadableRecord("it is in format " + format);
                    return layout.read(in);
                },
                fields -> {
                    var out = new WireWriter();
                    out.varint(POSITIONAL);
                    layout.write(fields, out);
                    return out.toBytes();
                });
    }
}
