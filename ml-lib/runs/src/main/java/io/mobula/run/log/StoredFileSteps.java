package io.mobula.run.log;

import io.mobula.api.error.ObjectLostException;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.record.Field;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.StoredRecord;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The steps of a workflow's files, by their paths without numbers. They are saved with the workflow's code. */
@StoredRecord(34)
public record StoredFileSteps(@Field(1) Map<String, FileStep> byPath) {
    /** Saves nothing for a workflow without files. */
    public Optional<Value> save(Values values) {
        if (byPath.isEmpty()) return Optional.empty();
        return Optional.of(values.save(RecordCodec.bytes(this), "the kinds of a workflow's steps"));
    }

    /** Is empty if the code has no such steps, or if the saved value is lost. */
    public static Map<String, FileStep> of(RunCommand.Define code, RunStorage storage) {
        var values = new Values(storage, ClassLoader.getPlatformClassLoader());
        try {
            return code.fileSteps()
                    .map(saved -> RecordCodec.read(
                                    (byte[]) Objects.requireNonNull(values.load(saved)), StoredFileSteps.class)
                            .byPath)
                    .orElse(Map.of());
        } catch (ObjectLostException lost) {
            return Map.of();
        }
    }
}
