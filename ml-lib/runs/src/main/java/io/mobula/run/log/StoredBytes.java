package io.mobula.run.log;

import io.mobula.api.spi.SavedValue;
import io.mobula.run.record.Field;
import io.mobula.run.record.StandIn;
import java.util.List;

/** The stored form of a saved value. */
@SuppressWarnings("ArrayRecordComponent") // never compared or changed
public record StoredBytes(
        @Field(1) byte[] bytes,
        @Field(value = 2, as = StoredFile.class) List<SavedValue.File> files) implements StandIn<SavedValue> {
    static StoredBytes of(SavedValue value) {
        return new StoredBytes(value.bytes(), value.files());
    }

    @Override
    public SavedValue original() {
        return new SavedValue(bytes, files);
    }
}
