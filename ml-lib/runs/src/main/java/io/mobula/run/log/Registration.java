package io.mobula.run.log;

import io.mobula.run.record.Field;
import io.mobula.run.record.Header;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.record.StoredRecord;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A workflow that a program has stored under its name, so that others can start it.
 *
 * @param program the program whose decider executes the runs
 * @param inputType the Java type of the input, with its type arguments
 * @param exampleInput JSON text that shows the form of the input
 * @param assetCode the digests of the steps that produce assets
 * @param zone the zone in which the workflow reads dates. It is {@link ZoneOffset#UTC} if the workflow has none, which differs
 *     from the zone with the name {@code UTC}
 * @param version empty if the registration has no kept version
 */
@StoredRecord(20)
public record Registration(
        @Field(1) String workflow,
        @Field(2) String program,
        @Field(3) long registeredMillis,
        @Field(4) String inputType,
        @Field(5) String exampleInput,
        @Field(6) List<AssetCode> assetCode,
        @Field(7) ZoneId zone,
        @Field(8) Optional<Version> version) {
    /**
     * A numbered version of a workflow.
     *
     * @param hash identifies the code, the files and the metadata
     * @param source the source that has made the version
     */
    public record Version(
            @Field(1) int number,
            @Field(2) long createdMillis,
            @Field(3) String hash,
            @Field(4) Metadata metadata,
            @Field(5) Optional<String> source) {
        public Version withNumber(int other) {
            return new Version(other, createdMillis, hash, metadata, source);
        }
    }

    public record AssetCode(@Field(1) CodeKey key, @Field(2) String digest) {
        public static List<AssetCode> of(Map<CodeKey, String> digests) {
            return digests.entrySet().stream()
                    .map(one -> new AssetCode(one.getKey(), one.getValue()))
                    .toList();
        }
    }

    public Map<CodeKey, String> assetCodeByKey() {
        return assetCode.stream().collect(Collectors.toMap(AssetCode::key, AssetCode::digest));
    }

    public Optional<Integer> number() {
        return version.map(Version::number);
    }

    public Metadata metadata() {
        return version.map(Version::metadata).orElse(Metadata.NONE);
    }

    public Registration as(Version other, long nowMillis) {
        return new Registration(
                workflow, program, nowMillis, inputType, exampleInput, assetCode, zone, Optional.of(other));
    }

    public boolean takesInput() {
        return !inputType.equals(Void.class.getName());
    }

    public static Header<Registration> current(RecordJournal journal, String workflow) {
        return journal.header(Streams.WORKFLOW.of(workflow), Registration.class);
    }

    /** The current registrations of all workflows, sorted by name. */
    public static List<Registration> all(RecordJournal journal) {
        return journal.headers(Streams.WORKFLOW.of(), Registration.class).stream()
                .flatMap(header -> header.value().stream())
                .toList();
    }
}
