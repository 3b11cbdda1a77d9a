package io.mobula.process;

import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.id.ProcessId;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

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

    /** Makes sure that this process hears of the changes of the job's actors and groups (CTL-20). Cheap if it does already. */
    default void follow(ProcessId job) {}

    /** A client of a cluster, where a process hears only of the jobs that it follows. */
    static DirectoryClient of(DirectoryClient requests, Consumer<ProcessId> follower) {
        return new DirectoryClient() {
            @Override
            public CompletionStage<DirectoryReply> ask(DirectoryRequest request) {
                return requests.ask(request);
            }

            @Override
            public void follow(ProcessId job) {
                follower.accept(job);
            }
        };
    }
}
