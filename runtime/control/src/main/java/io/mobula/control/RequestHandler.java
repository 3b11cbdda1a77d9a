package io.mobula.control;

import io.mobula.core.control.ControlEntry;
import io.mobula.core.control.ControlEvent.Cause;
import io.mobula.core.control.ControlState;
import io.mobula.core.control.Job;
import io.mobula.core.control.JobChange;
import io.mobula.core.control.JobProgress;
import io.mobula.core.control.Operation;
import io.mobula.core.control.PublishedState;
import io.mobula.core.control.Replica;
import io.mobula.core.control.ValueQuestion;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.id.ProcessId;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/** Answers the requests of living nodes: about jobs, executors, the directory, operations and leaving. Called only by the actor {@link ControlLeader}. */
final class RequestHandler {
    private final MembershipSystem membership;
    private final OperationHandler operators;
    private final Consumer<Leadership> logDirectoryRequests;

    /** @param logDirectoryRequests writes the queued directory requests to the log */
    RequestHandler(MembershipSystem membership, OperationHandler operators, Consumer<Leadership> logDirectoryRequests) {
        this.membership = membership;
        this.operators = operators;
        this.logDirectoryRequests = logDirectoryRequests;
    }

    void handle(Leadership leadership, ToLeader.Request request, ActorRef<ToAgent> agent) {
        switch (request.ask()) {
            case ToLeader.Ask.StartJob start ->
                leadership
                        .log
                        .submit(new ControlEntry.JobStarted(request.request(), start.job()))
                        .thenAccept(driver -> driver.process()
                                .ifPresent(started -> answer(request, agent, new ToAgent.Answer.Started(started))));
            case ToLeader.Ask.FindJob find ->
                operators.confirmed(leadership, () -> {
                    Optional<Job> job = leadership.state.job(find.driver());
                    answer(
                            request,
                            agent,
                            job.<ToAgent.Answer>map(ToAgent.Answer.Found::new)
                                    .orElseGet(ToAgent.Answer.NoSuchJob::new));
                });
            // An outdated answer only costs the node a call in vain, so it needs no confirmation.
            case ToLeader.Ask.FindHome(ProcessId driver) ->
                answer(
                        request,
                        agent,
                        leadership
                                .updates
                                .homeOf(driver)
                                .<ToAgent.Answer>map(ToAgent.Answer.Home::new)
                                .orElseGet(ToAgent.Answer.NoSuchJob::new));
            case ToLeader.Ask.AskDirectory ask -> ask(leadership, request, ask.request(), agent);
            case ToLeader.Ask.ListJobs _ ->
                operators.confirmed(
                        leadership,
                        () -> answer(request, agent, new ToAgent.Answer.Jobs(JobList.of(leadership.state))));
            case ToLeader.Ask.ReadJobs(JobProgress known) -> {
                JobChange next =
                        leadership.state.published().jobs().since(known, PublishedState.UpdateLimit.MESSAGE.bytes());
                boolean last = !leadership.state.published().jobs().progress().isAheadOf(next.until());
                answer(request, agent, new ToAgent.Answer.Read(next, last));
            }
            case ToLeader.Ask.ReadValues(ValueQuestion question) -> {
                Runnable reply = () -> answer(
                        request,
                        agent,
                        new ToAgent.Answer.Values(leadership.values.answer(request.process(), question)));
                if (leadership.values.allowsDeletion(question)) operators.confirmed(leadership, reply);
                else reply.run();
            }
            case ToLeader.Ask.Operate(Operation operation) ->
                operators.operate(
                        leadership,
                        request.request(),
                        operation,
                        answer -> answer(request, agent, new ToAgent.Answer.Operated(answer)));
            case ToLeader.Ask.EndDriver end ->
                leadership
                        .log
                        .submit(new ControlEntry.DriverDown(end.driver(), end.cause(), end.detail()))
                        .thenAccept(_ -> answer(request, agent, new ToAgent.Answer.Done()));
            case ToLeader.Ask.StartExecutor(var executor) ->
                leadership
                        .log
                        .submit(new ControlEntry.ExecutorJoined(request.request(), executor.job(), executor.host()))
                        .thenAccept(started -> answer(
                                request,
                                agent,
                                started.process()
                                        .<ToAgent.Answer>map(ToAgent.Answer.Started::new)
                                        .orElseGet(ToAgent.Answer.Done::new)));
            case ToLeader.Ask.EndExecutor(var death) ->
                leadership.log.submit(death).thenAccept(_ -> answer(request, agent, new ToAgent.Answer.Done()));
            case ToLeader.Ask.Leave _ -> leave(leadership, request, agent);
        }
    }

    private void ask(Leadership leadership, ToLeader.Request request, DirectoryRequest asked, ActorRef<ToAgent> agent) {
        Consumer<DirectoryReply> answer = reply -> answer(request, agent, new ToAgent.Answer.Replied(reply));
        Optional<DirectoryReply> read = leadership.state.directory().read(asked);
        if (read.isPresent() && read.get() instanceof DirectoryReply.Creation) {
            // The factory and the snapshot with which a life begins never change, so even a replaced leader knows them.
            answer.accept(read.get());
        } else if (read.isPresent()) {
            operators.confirmed(
                    leadership, () -> leadership.state.directory().read(asked).ifPresent(answer));
        } else {
            leadership.directoryRequests.ask(request.request(), asked, answer);
            logDirectoryRequests.accept(leadership);
        }
    }

    /**
     * Records that a node leaves. If it is the leader's own node, it first hands the lead to another replica. With no other replica, nothing is logged: the node joins again as its next incarnation.
     */
    private void leave(Leadership leadership, ToLeader.Request request, ActorRef<ToAgent> agent) {
        ControlState.Member member = leadership.state.members().get(request.process());
        boolean own = member != null && member.member().equals(membership.member());
        Optional<Replica> successor = own ? leadership.replicas.successor() : Optional.empty();
        if (successor.isPresent()) {
            operators.transfer(
                    leadership, successor.get(), _ -> {}); // the request is repeated, and the next leader answers it
            return;
        }
        if (member == null || own) {
            answer(request, agent, new ToAgent.Answer.Done());
            return;
        }
        leadership
                .log
                .submit(new ControlEntry.NodeDown(request.process(), Cause.LEFT, "it left the cluster"))
                .thenAccept(_ -> answer(request, agent, new ToAgent.Answer.Done()));
    }

    private static void answer(ToLeader.Request request, ActorRef<ToAgent> agent, ToAgent.Answer answer) {
        agent.tell(new ToAgent.Answered(request.request(), answer));
    }
}
