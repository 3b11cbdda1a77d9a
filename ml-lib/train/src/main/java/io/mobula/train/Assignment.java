package io.mobula.train;

import io.mobula.api.ActorHandle;
import io.mobula.api.ObjectRef;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.AddedField;
import io.mobula.run.reads.WorkTexts;
import io.mobula.train.checkpoint.CheckpointFormat;
import io.mobula.train.checkpoint.Checkpoints;
import io.mobula.train.collective.Endpoint;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Everything that a worker needs to run its loop. It gets the assignment when all workers have started.
 *
 * @param layout the name of the run, the attempt and the nodes
 * @param rank the number of this worker
 * @param group the addresses at which the ranks listen, in the order of the ranks. The name of an endpoint is the name
 *     of its node
 * @param from the checkpoint that the loop continues from
 * @param format encodes and decodes checkpoints
 * @param scope whether the checkpoints of all ranks are kept, or only that of rank 0
 * @param limits how long to wait for other ranks
 * @param mailbox the actor that receives the reports
 * @param resources the resources that are reserved for this rank
 * @param watched the texts of the loop, if the run asks which files the rank uses
 */
record Assignment(
        RankLayout layout,
        int rank,
        List<Endpoint> group,
        From from,
        CheckpointFormat format,
        Checkpoints.Scope scope,
        Limits limits,
        ActorHandle<Mailbox> mailbox,
        Resources resources,
        @AddedField Optional<WorkTexts> watched) {

    Assignment(
            RankLayout layout,
            int rank,
            List<Endpoint> group,
            From from,
            CheckpointFormat format,
            Checkpoints.Scope scope,
            Limits limits,
            ActorHandle<Mailbox> mailbox,
            Resources resources) {
        this(layout, rank, group, from, format, scope, limits, mailbox, resources, Optional.empty());
    }
    /**
     * The checkpoint that a rank starts from.
     *
     * @param step the step of the checkpoint; 0 for a start from the beginning
     * @param value the encoded checkpoint of this rank
     */
    record From(long step, Optional<ObjectRef<byte[]>> value) {}

    /**
     * The time limits for waiting for other ranks.
     *
     * @param join how long the ranks may take to connect to one another
     * @param hang how long a collective call may wait while no byte moves
     */
    record Limits(Duration join, Duration hang) {}

    String node() {
        return group.get(rank).name();
    }

    /** The number of lower ranks on the same node. */
    int localRank() {
        return (int) group.subList(0, rank).stream()
                .filter(other -> other.name().equals(node()))
                .count();
    }

    String name() {
        return "rank " + rank + " (" + node() + ")";
    }
}
