package io.mobula.run.host;

import io.mobula.api.spi.AddedField;
import io.mobula.run.log.ArtifactUse;
import io.mobula.run.log.Ending;
import io.mobula.run.log.Failure;
import io.mobula.run.log.StepReads;
import io.mobula.run.record.RecordCodec;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * The end of an attempt.
 *
 * @param output the part of the body's output that was not reported while it ran
 * @param usage empty for a short body
 */
public record Result(
        Ending ending,
        String output,
        List<ArtifactUse> artifacts,
        Optional<ThreadUsage> usage,
        AssetReports assets,
        @AddedField Optional<String> reads) {
    /** Reads the results of a host of an earlier release. */
    public Result(Ending ending, String output, List<ArtifactUse> artifacts, Optional<ThreadUsage> usage) {
        this(ending, output, artifacts, usage, AssetReports.NONE);
    }

    /** The form of release {@code bab90e384}. */
    public Result(
            Ending ending,
            String output,
            List<ArtifactUse> artifacts,
            Optional<ThreadUsage> usage,
            AssetReports assets) {
        this(ending, output, artifacts, usage, assets, Optional.empty());
    }

    public static Result of(Failure failure) {
        return new Result(new Ending.Failed(failure), "", List.of(), Optional.empty());
    }

    /** Deciders of earlier releases lack the class of this record, so it travels as the text of its stored form. */
    static String pack(StepReads reads) {
        return Base64.getEncoder().encodeToString(RecordCodec.bytes(reads));
    }

    /** Empty unless the {@link Work} has asked for them, and the host knows that question. */
    public Optional<StepReads> unpackReads() {
        return reads.map(text -> RecordCodec.read(Base64.getDecoder().decode(text), StepReads.class));
    }
}
