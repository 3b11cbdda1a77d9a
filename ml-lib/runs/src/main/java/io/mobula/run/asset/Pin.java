package io.mobula.run.asset;

import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;

/**
 * A name for a version of an asset, from one moment on.
 *
 * @param version a copy of the version's record, so that it outlives the asset's own list of versions
 * @param note says why the pin was moved; may be empty
 */
@StoredRecord(42)
public record Pin(
        @Field(1) String name,
        @Field(2) StoredVersion version,
        @Field(3) long movedMillis,
        @Field(4) String note) {
    public Pin {
        AssetTexts.checkName("the name of a branch or an alias", name);
    }
}
