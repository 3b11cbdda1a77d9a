package io.mobula.data.plan;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import java.io.Serializable;
import java.util.Optional;

/** Describes actors that run shards instead of tasks. */
public interface Pool extends Serializable {
    /** Runs on the driver before the first shard. The workers are closed after the last one. */
    Workers start(Mobula mobula);

    /** Started actors. Only the driver's thread calls them. */
    interface Workers extends AutoCloseable {
        /** The most shards that may be submitted and unfinished. */
        int slots();

        /** Returns at once. One actor calls {@code work.run} with its object. */
        <R> ObjectRef<R> submit(Work<R> work);

        /** Whether a call has failed because its actor died, and the shard should be submitted again. */
        boolean recovers(ObjectRef<?> call);

        @Override
        void close();
    }

    /** The whole chain of one shard, with its sink. */
    interface Work<R> extends Serializable {
        R run(Optional<Object> actor);
    }
}
