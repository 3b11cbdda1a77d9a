package io.mobula.wire;

import io.mobula.api.spi.BodyCode;
import io.mobula.core.message.Work;
import io.mobula.wire.value.Encoded;

/** A task body that is ready to be sent: the name of its code and its encoded captures. */
public interface EncodedWork extends Work {
    BodyCode code();

    Encoded captures();

    /** The task's name in messages for users. */
    String name();

    /** Whether lists, counts and timelines leave the task out. */
    default boolean isUnlisted() {
        return false;
    }

    /** The version of the program's files that the caller had; 0 if none was needed yet (FILE-2). */
    default long filesVersion() {
        return 0;
    }

    @Override
    default long sizeBytes() {
        return captures().sizeBytes();
    }
}
