package io.mobula.run.log;

import io.mobula.api.spi.SavedValue;
import io.mobula.run.record.Field;
import io.mobula.run.record.StandIn;

/** The stored form of a file of a saved value. */
public record StoredFile(@Field(1) String sha256, @Field(2) long sizeBytes) implements StandIn<SavedValue.File> {
    static StoredFile of(SavedValue.File file) {
        return new StoredFile(file.sha256(), file.sizeBytes());
    }

    @Override
    public SavedValue.File original() {
        return new SavedValue.File(sha256, sizeBytes);
    }
}
