package io.mobula.run.log;

import io.mobula.run.record.Field;

/**
 * An artifact that a step has saved or read.
 *
 * @param location the path or URL of its contents
 * @param origin the step that saved the contents; both texts are empty if that is unknown
 * @param store the saved store if the step has saved the artifact, or the contents if the run keeps them;
 *     {@link Value#NOTHING} if it has read it
 */
public record ArtifactUse(
        @Field(1) String name,
        @Field(2) String sha256,
        @Field(3) long sizeBytes,
        @Field(4) String location,
        @Field(5) Origin origin,
        @Field(6) Value store) {

    /** A step of a run. */
    public record Origin(@Field(1) String run, @Field(2) String step) {
        public static final Origin UNKNOWN = new Origin("", "");
    }

    public boolean isRead() {
        return store.equals(Value.NOTHING);
    }
}
