package io.mobula.run.log;

import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;
import java.util.List;
import java.util.stream.Stream;

/**
 * The part of a step's fingerprint that is known only after an attempt: the files and packages that it has used. The
 * step's end, its cached result and its assets all store this record (ADR 106).
 *
 * @param unseen phrases for the data that the step probably uses, and whose changes Mobula cannot notice
 */
@StoredRecord(35)
public record StepReads(
        @Field(1) List<Read> reads, @Field(2) List<String> unseen) {
    public static final StepReads NONE = new StepReads(List.of(), List.of());

    /** The digest of a file that may have changed after the step read it. No contents have it, so the step runs again. */
    public static final String EDITED = "edited";

    /** The order is stored. */
    public enum Kind {
        /** A file or a folder that the step declares. */
        DECLARED,
        /** A file or a folder that its values name, and that it has not changed. */
        CONTENTS,
        /** The names of the files in such a folder. */
        NAMES,
        /** A path that it has changed or returned, as it has left it. */
        WRITTEN,
        /** The folder with the metadata of an installed package. Its name has the version. */
        PACKAGE,
        /** An entry in the {@link ProjectDigests} of its code. */
        OF_PROJECT,
        /** A named folder that it has neither read nor listed on its node. Only its own cached result depends on it. */
        UNOPENED,
        /** An old file that was changed and then read. It is an output, or an input that somebody has edited just in time. */
        READ_BACK
    }

    /**
     * One fact.
     *
     * @param digest empty if there was no such file
     * @param sizeBytes set for a written file, to which others may append
     * @param types the suffixes of the files that count in a folder; empty if all do
     * @param workingFolder set if the path is relative
     */
    public record Read(
            @Field(1) Kind kind,
            @Field(2) String path,
            @Field(3) String digest,
            @Field(4) long sizeBytes,
            @Field(5) List<String> types,
            @Field(6) String workingFolder) {
        public static Read of(Kind kind, String path, String digest) {
            return new Read(kind, path, digest, 0, List.of(), "");
        }

        public boolean isInput() {
            return !isOutput() && kind != Kind.UNOPENED;
        }

        public boolean isOutput() {
            return kind == Kind.WRITTEN || kind == Kind.READ_BACK;
        }

        public boolean isEdited() {
            return digest.equals(EDITED);
        }

        public Read withDigest(String other) {
            return new Read(kind, path, other, sizeBytes, types, workingFolder);
        }
    }

    public StepReads and(StepReads more) {
        return new StepReads(
                Stream.concat(reads.stream(), more.reads.stream()).distinct().toList(),
                Stream.concat(unseen.stream(), more.unseen.stream()).distinct().toList());
    }

    /** The reads on which later steps and assets depend. */
    public List<Read> inputs() {
        return reads.stream().filter(Read::isInput).toList();
    }

    public StepReads withoutDeclared() {
        return new StepReads(
                reads.stream().filter(read -> read.kind != Kind.DECLARED).toList(), unseen);
    }
}
