package io.mobula.control;

import io.mobula.core.control.ControlEntry;
import io.mobula.core.control.DrainRules;
import io.mobula.core.control.Draining;
import io.mobula.core.control.Operation;
import io.mobula.core.control.OperationAnswer;
import io.mobula.core.control.Replica;
import io.mobula.core.id.ProcessId;
import io.mobula.system.LazyLogger;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.Logger;

/** Performs operations of the command line at the leader: drains, changes of the replicas, a transfer of the lead. Confined to the leader's actor; callbacks return to it. */
final class OperationHandler {
    private static final Logger LOG = LazyLogger.of(OperationHandler.class);

    private final ActorRef<LeaderCommand> leader;
    private final Predicate<Leadership> lasts;
    private final Consumer<Leadership> replicasWanted;

    /**
     * @param lasts whether the leadership has not ended yet
     * @param replicasWanted called when a change of the replicas was requested
     */
    OperationHandler(ActorRef<LeaderCommand> leader, Predicate<Leadership> lasts, Consumer<Leadership> replicasWanted) {
        this.leader = leader;
        this.lasts = lasts;
        this.replicasWanted = replicasWanted;
    }

    /** Runs the work in the leader's actor after the stage has succeeded, if the leadership lasts until then. Otherwise does nothing: the sender repeats its request. */
    void after(Leadership leadership, CompletionStage<?> stage, Runnable work) {
        var _ = stage.whenComplete((_, failure) -> {
            if (failure == null)
                leader.tell(new LeaderCommand.Later(() -> {
                    if (lasts.test(leadership)) work.run();
                }));
        });
    }

    void operate(Leadership leadership, UUID request, Operation operation, Consumer<OperationAnswer> answer) {
        switch (operation) {
            case Operation.Report _ -> confirmed(leadership, () -> report(leadership, answer));
            case Operation.Change change ->
                confirmed(leadership, () -> {
                    leadership.replicas.change(request, change, leadership.state, System.nanoTime(), answer);
                    replicasWanted.accept(leadership);
                });
            case Operation.Transfer(String node) -> transfer(leadership, node, answer);
            case Operation.Drain drain -> drain(leadership, drain, answer);
            case Operation.Offer(var offers) -> {
                leadership.offers.renew(offers, System.nanoTime());
                report(leadership, answer);
            }
            case Operation.Undrain(String node) ->
                leadership
                        .named(node)
                        .ifPresentOrElse(
                                process -> log(leadership, new ControlEntry.NodeUndrained(process), answer),
                                () -> answer.accept(ReplicaManager.unknown(node, leadership.state)));
        }
    }

    /** Runs the work after a majority has confirmed that this replica still leads. A leader that was replaced without noticing must not answer from its old state. */
    void confirmed(Leadership leadership, Runnable work) {
        after(leadership, leadership.log.confirm(), work);
    }

    private static void report(Leadership leadership, Consumer<OperationAnswer> answer) {
        answer.accept(leadership.replicas.report(leadership.state));
    }

    private void transfer(Leadership leadership, String node, Consumer<OperationAnswer> answer) {
        Optional<Replica> successor = leadership.replicas.member(node, leadership.state);
        if (successor.isEmpty()) {
            answer.accept(
                    leadership.named(node).isPresent()
                            ? new OperationAnswer.Refused(
                                    node + " keeps no replica of the control log, so it cannot lead")
                            : ReplicaManager.unknown(node, leadership.state));
        } else if (leadership.isOwn(successor.get())) {
            confirmed(leadership, () -> report(leadership, answer));
        } else {
            // The agent repeats its request until the new leader answers it.
            transfer(
                    leadership,
                    successor.get(),
                    failure -> answer.accept(new OperationAnswer.Refused(
                            node + " did not become the leader of the control log: " + failure.getMessage())));
        }
    }

    /** Hands the lead to another replica. {@code failed} is called only if that fails. */
    void transfer(Leadership leadership, Replica successor, Consumer<Throwable> failed) {
        if (leadership.handingOver) return;
        leadership.handingOver = true;
        LOG.info("Transferring the leadership of the control log to {}.", successor.contact());
        var _ = leadership.log.transfer(successor).whenComplete((_, failure) -> {
            if (failure != null)
                leader.tell(new LeaderCommand.Later(() -> {
                    leadership.handingOver = false;
                    failed.accept(failure);
                }));
        });
    }

    private void drain(Leadership leadership, Operation.Drain drain, Consumer<OperationAnswer> answer) {
        Optional<ProcessId> process = leadership.named(drain.node());
        if (process.isEmpty()) {
            answer.accept(ReplicaManager.unknown(drain.node(), leadership.state));
            return;
        }
        var draining = new Draining(process.get(), drain.aim(), drain.limitMillis());
        DrainRules.refusal(
                        drain,
                        leadership.replicas.report(leadership.state).keepers(),
                        leadership.state.published().view())
                .ifPresentOrElse(answer, () -> log(leadership, new ControlEntry.NodeDraining(draining), answer));
    }

    private void log(Leadership leadership, ControlEntry entry, Consumer<OperationAnswer> answer) {
        after(leadership, leadership.log.submit(entry), () -> report(leadership, answer));
    }
}
