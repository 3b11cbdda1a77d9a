package io.mobula.process;

import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.id.ProcessId;
import io.mobula.core.process.ProcessEffects;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** Sends requests to the directory of actors and groups. */
@FunctionalInterface
public interface DirectoryClient {
    /**
     * Sends a request, and repeats it until there is an answer or the time for requests is over. Then the stage fails
     * with a {@code ConnectionException}.
     *
     * <p>Thread safety: any thread. Never blocks.
     */
    CompletionStage<DirectoryReply> ask(DirectoryRequest request);

    /**
     * Makes sure that this process hears of the death of this driver or executor, and of the changes of its job's actors and groups. Cheap if it does already.
     *
     * @return see {@link ProcessEffects#follow}
     */
    default boolean follow(ProcessId process) {
        return true;
    }

    /** A client of a cluster, where a process hears only of the jobs that it follows. */
    static DirectoryClient of(DirectoryClient requests, Predicate<ProcessId> follower) {
        return new DirectoryClient() {
            @Override
            public CompletionStage<DirectoryReply> ask(DirectoryRequest request) {
                return requests.ask(request);
            }

            @Override
            public boolean follow(ProcessId process) {
                return follower.test(process);
            }
        };
    }
}
