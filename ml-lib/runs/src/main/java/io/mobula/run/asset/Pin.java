package io.mobula.run.asset;

import io.mobula.run.log.RecordReader;
import io.mobula.run.log.RecordWriter;

/**
 * A name for a version of an asset, from one moment on.
 *
 * @param version a copy of the version's record, so that it outlives the asset's own list of versions
 * @param note says why the pin was moved; may be empty
 */
public record Pin(String name, StoredVersion version, long movedMillis, String note) {
    public Pin {
        AssetTexts.checkName("the name of a branch or an alias", name);
    }

    byte[] toBytes() {
        // The version is last, because it may end with fields that older records lack.
        return version.writeTo(new RecordWriter().text(name).number(movedMillis).text(note))
                .toBytes();
    }

    static Pin read(byte[] record) {
        var in = new RecordReader(record);
        String name = in.text();
        long movedMillis = in.number();
        String note = in.text();
        return new Pin(name, StoredVersion.read(in), movedMillis, note);
    }
}
