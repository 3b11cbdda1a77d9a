package io.mobula.process;

import io.mobula.core.control.Operation;
import io.mobula.core.control.OperationAnswer;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.id.ProcessId;
import io.mobula.core.process.ProcessEffects;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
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

    /** Asks for the cluster's protocol version. Empty if the directory is not replicated, so that no version limits its use. */
    default CompletionStage<OptionalInt> protocol() {
        return CompletableFuture.completedFuture(OptionalInt.empty());
    }

    /** A client of a cluster, where a process hears only of the jobs that it follows. */
    static DirectoryClient of(
            DirectoryClient requests,
            Predicate<ProcessId> follower,
            Function<Operation, CompletionStage<OperationAnswer>> operations) {
        return new DirectoryClient() {
            @Override
            public CompletionStage<DirectoryReply> ask(DirectoryRequest request) {
                return requests.ask(request);
            }

            @Override
            public boolean follow(ProcessId process) {
                return follower.test(process);
            }

            @Override
            public CompletionStage<OptionalInt> protocol() {
                return operations
                        .apply(new Operation.Report())
                        .thenApply(answer -> answer instanceof OperationAnswer.Reported report
                                ? OptionalInt.of(report.protocol())
                                : OptionalInt.empty());
            }
        };
    }
}
