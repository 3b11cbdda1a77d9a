package io.mobula.migration;

import io.mobula.api.spi.UnreadableRecord;
import io.mobula.api.spi.WireReader;

/** How an earlier release wrote one kind of record as a whole. */
interface Format {
    int POSITIONAL = 1;

    /** Nothing but a text, which is today's first field. */
    Format PLAIN_TEXT = bytes -> new Fields().addValue(1, bytes);

    Fields read(byte[] bytes);

    /** The byte 1, and then the parts. Bytes after them are ignored. */
    static Format positional(Layout... parts) {
        Layout layout = Layout.of(parts);
        return bytes -> {
            var in = new WireReader(bytes);
            long format = in.varint();
            if (format != POSITIONAL) throw new UnreadableRecord("it is in format " + format);
            return layout.read(in);
        };
    }
}
