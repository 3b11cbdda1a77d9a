package io.mobula.session;

import io.mobula.api.Explanation;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.ActorSpec;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Failure;
import io.mobula.core.message.JobShare;
import io.mobula.core.message.Outcome;
import io.mobula.core.owner.Shape;
import io.mobula.core.waiting.CapacityUse;
import io.mobula.core.waiting.JobNote;
import io.mobula.core.waiting.QueuedTasks;
import io.mobula.core.waiting.ResourceUsers;
import io.mobula.core.waiting.Wait;
import io.mobula.core.waiting.WaitExplainer;
import io.mobula.core.waiting.Waiters;
import io.mobula.process.Cell;
import io.mobula.process.LocalProcess;
import io.mobula.report.Counts;
import io.mobula.session.capacity.NodeQuestions;
import io.mobula.session.error.ActorNames;
import io.mobula.session.error.DeadActorMessages;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Answers {@code explain()}: says where a task, value or actor is, or why it waits.
 *
 * @param jobShare quota and weight of the job that owns the tasks
 */
record Explanations(JobShare jobShare) {

    Explanation explain(Cell cell, MobulaSession session) {
        List<String> reasons = new ArrayList<>();
        String summary = switch (cell.outcome()) {
            case Outcome.Inline inline ->
                "%s has ended; its value, %,d bytes, is in memory"
                        .formatted(cell.name(), inline.value().sizeBytes());
            case Outcome.Stored _
            when making(cell, session).isPresent() -> making(cell, session).get();
            case Outcome.Stored stored ->
                "%s has ended; its value, %,d bytes, is on %s"
                        .formatted(cell.name(), stored.sizeBytes(), nameOf(stored.at(), session));
            case Outcome.Failed(Failure failure) ->
                cell.name() + " has failed: " + session.exception(failure, cell).getMessage();
            case null -> pending(cell, session, reasons);
        };
        return new Explanation(summary, List.copyOf(reasons));
    }

    private static String nameOf(ProcessId process, MobulaSession session) {
        return session.runtime().view().nameOf(process);
    }

    private static Optional<String> making(Cell cell, MobulaSession session) {
        return session.runtime()
                .process()
                .refs()
                .recomputationOf(cell.key())
                .map(making -> "%s is being made again, attempt %d of %d: its copy was on %s, which died or lost it"
                        .formatted(cell.name(), making.attempt(), making.attempts(), nameOf(making.lostAt(), session)));
    }

    /** @param known the latest record of the actor from the directory, if one has arrived */
    Explanation explain(ActorSpec spec, @Nullable ActorRecord known, MobulaSession session) {
        String who = ActorNames.full(spec);
        if (known == null)
            return new Explanation(
                    who + " is being registered, or its state has not reached this process yet", List.of());
        String summary = switch (known.state()) {
            case ActorRecord.Waiting waiting ->
                sentence(Waiters.of(known), session).orElse(who + " waits for a node: " + waiting.why());
            case ActorRecord.Placed(ProcessId at) -> who + " will be created on " + nameOf(at, session);
            case ActorRecord.Alive(ProcessId at) -> who + " is on " + nameOf(at, session);
            case ActorRecord.Dead dead -> who + " " + DeadActorMessages.end(dead.cause(), dead.detail());
        };
        var reasons = new ArrayList<String>();
        if (known.epoch() > 1)
            reasons.add("it is in life " + known.epoch() + "; each earlier life ended with its node");
        if (!spec.demand().amounts().isEmpty()) reasons.add("it takes " + spec.demand());
        return new Explanation(summary, List.copyOf(reasons));
    }

    /** Explains the wait in the same words as the program's warning; empty if this process does not know the reason. */
    private Optional<String> sentence(Waiters waiters, MobulaSession session) {
        ProcessId job = session.runtime().job();
        var own = Map.of(job, new JobNote(job.toString(), jobShare));
        CapacityUse use = session.runtime().capacity().use(ResourceUsers.NONE, NodeQuestions.Jobs.named(own));
        return new WaitExplainer(use).explain(waiters).stream().map(Wait::text).findFirst();
    }

    private String pending(Cell cell, MobulaSession session, List<String> reasons) {
        LocalProcess process = session.runtime().process();
        if (!cell.owner.equals(process.self()))
            return cell.name() + " has not ended; only its owner " + cell.owner
                    + " knows its progress. If the owner has died, the task that returned the ref is run again";
        for (Cell dependency : cell.waitsFor()) if (!dependency.isDone()) reasons.add("waits for " + dependency.name());
        if (!reasons.isEmpty())
            return cell.name() + " waits for " + reasons.size() + " of "
                    + cell.waitsFor().size() + " dependencies";
        ProcessId host = cell.host();
        Shape queued = process.reports().queued(cell).orElse(null);
        if (queued != null && queued.target() instanceof Shape.ActorLane(ActorId actor, String _))
            return queuedCall(cell, process.actors().callsTo(actor).latest(), session, reasons);
        if (queued != null) {
            reasons.addAll(process.reports().waitReasons(queued));
            int before = accepted(queued, process);
            if (before > 0)
                return cell.name() + " is queued behind " + Counts.of(before, "task") + " of its own program: it takes "
                        + queued.demand();
            var alone = new QueuedTasks(
                    queued.number(),
                    session.runtime().job(),
                    cell.name(),
                    queued.demand(),
                    queued.bundle(),
                    1,
                    0,
                    0,
                    Set.of());
            return sentence(new Waiters(List.of(), List.of(), List.of(alone)), session)
                    .orElse(cell.name() + " is queued: it takes " + queued.demand()
                            + ", and no node has a free slot for it");
        }
        if (jobShare.isCapped()) reasons.add(jobShare.whyWaits());
        if (cell.local() != null) return cell.name() + " is on this node, running or next for a free slot";
        if (host != null) return cell.name() + " is on " + nameOf(host, session) + ", running or next for a free slot";
        return cell.name() + " is on this node, next for a free slot";
    }

    /** Tasks of the same demand that nodes have accepted and not yet ended. */
    private static int accepted(Shape shape, LocalProcess process) {
        return process.reports().queues().stream()
                .filter(tasks -> tasks.shape() == shape.number())
                .mapToInt(QueuedTasks::accepted)
                .sum();
    }

    private String queuedCall(Cell cell, @Nullable ActorRecord actor, MobulaSession session, List<String> reasons) {
        if (actor == null) return cell.name() + " is queued: nothing is known of its actor yet";
        Explanation why = explain(actor.spec(), actor, session);
        reasons.add(why.summary());
        reasons.addAll(why.reasons());
        return cell.name() + " is queued until its actor takes it";
    }
}
