package io.mobula.serve.spi;

import java.util.Optional;
import java.util.OptionalLong;

/** A deployed object with a child process, which must end with its replica even if the replica was not drained. */
public interface ProcessOwner {
    /** Marks the object whose method is the factory. It passes the deployment's variables to the process, also on an embedded node. */
    interface Factory {
        /** The name of the deployment's file that is the model. */
        default Optional<String> model() {
            return Optional.empty();
        }

        /** A digest of the model, if that is an object and no file. */
        default Optional<String> modelVersion() {
            return Optional.empty();
        }
    }

    /** Returns when the process has ended. May be called after {@code close()}. */
    void kill();

    /** The process whose memory counts as that of the replica. Empty for the heap of this JVM. */
    default OptionalLong pid() {
        return OptionalLong.empty();
    }
}
