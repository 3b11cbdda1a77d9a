package io.mobula.run.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.run.record.Field;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.StoredRecord;
import java.util.List;
import java.util.Objects;

/** The facts of the public {@code Fingerprint}. They may exceed a transaction, so they are a saved value. */
@StoredRecord(31)
public record StoredFingerprint(@Field(1) List<Fact> facts) {
    /**
     * One property of a step.
     *
     * @param step the path; empty for the workflow itself
     * @param isCode whether it describes code or captured values. Then the text is a hash
     */
    public record Fact(
            @Field(1) String step,
            @Field(2) String name,
            @Field(3) boolean isCode,
            @Field(4) String text) {}

    /** In the earlier format, the saved value is a text. */
    public Value save(Values values, String name) {
        byte[] bytes = values.bytesToSave(this);
        return values.save(RecordCodec.hasSchema(bytes) ? bytes : new String(bytes, UTF_8), name);
    }

    public static StoredFingerprint load(Value saved, Values values) {
        Object loaded = Objects.requireNonNull(values.load(saved));
        return RecordCodec.read(
                loaded instanceof String text ? text.getBytes(UTF_8) : (byte[]) loaded, StoredFingerprint.class);
    }
}
