package io.mobula.control;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.spi.Project;
import io.mobula.api.spi.ProjectName;
import io.mobula.control.client.BaseControlClient;
import io.mobula.control.client.ControlClient;
import io.mobula.control.client.EventFeed;
import io.mobula.control.client.FollowRequests;
import io.mobula.control.client.JobSpec;
import io.mobula.control.client.ListedJob;
import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlEntry;
import io.mobula.core.control.ControlEvent;
import io.mobula.core.control.JobProgress;
import io.mobula.core.control.Operation;
import io.mobula.core.control.OperationAnswer;
import io.mobula.core.control.PublishedState;
import io.mobula.core.control.ValueQuestion;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.directory.DirectoryView;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.DurableValue;
import io.mobula.core.place.BrokenPair;
import io.mobula.journal.JournalLog;
import io.mobula.system.LazyLogger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.Logger;

/** The {@link ControlClient} of a node in a cluster. It sends all requests through the node's {@link NodeAgent}. */
final class ClusterControl extends BaseControlClient {
    /** Longest wait for the leader's answer when this node leaves. Without an answer, the others notice after the node timeout. */
    private static final Duration GOODBYE_LIMIT = Duration.ofSeconds(2);

    /** Limit for an operation of the command line. Short, because a person waits for it. */
    private static final Duration OPERATION_LIMIT = Duration.ofSeconds(6);

    /** Limit for a change of the replicas. Longer, because a new replica first receives the whole log. */
    private static final Duration CHANGE_LIMIT = Duration.ofSeconds(20);

    private static final Logger LOG = LazyLogger.of(ClusterControl.class);

    private final ProcessId self;
    private final MembershipSystem membership;
    private final ActorRef<AgentCommand> agent;
    private final ControlAddresses contacts;
    private final Duration requestLimit;
    private final ControlPlane plane;
    private final FollowRequests follows = new FollowRequests();
    private final AllJobsReader allJobs = new AllJobsReader(this::readJobs);

    /** Cache of the jobs whose drivers are alive. */
    private final Map<ProcessId, JobSpec> jobs = new ConcurrentHashMap<>();

    /** @param plane closed last */
    ClusterControl(
            ProcessId self,
            MembershipSystem membership,
            ActorRef<AgentCommand> agent,
            EventFeed feed,
            ControlAddresses contacts,
            Duration requestLimit,
            ControlPlane plane) {
        super(feed);
        this.self = self;
        this.membership = membership;
        this.agent = agent;
        this.contacts = contacts;
        this.requestLimit = requestLimit;
        this.plane = plane;
        feed.subscribe(event -> {
            if (event instanceof ControlEvent.Died died) jobs.remove(died.process());
        });
        plane.onFirstReplica(() ->
                agent.tell(new AgentCommand.NeedAllDeaths())); // control nodes record the ends of all jobs as events
    }

    @Override
    public Optional<JournalLog> journal() {
        return plane.journal();
    }

    @Override
    public void setProjects(Map<ProjectName, Project> all) {
        plane.setProjects(all);
    }

    @Override
    public void onFirstReplica(Runnable listener) {
        plane.onFirstReplica(listener);
    }

    @Override
    public ProcessId self() {
        return self;
    }

    @Override
    public CompletionStage<ProcessId> startJob(JobSpec spec) {
        return ask(new ToLeader.Ask.StartJob(spec.toLog()), requestLimit, ToAgent.Answer.Started.class)
                .thenApply(started -> {
                    jobs.put(started.process(), spec);
                    return started.process();
                });
    }

    @Override
    public CompletionStage<JobSpec> job(ProcessId driver) {
        JobSpec cached = jobs.get(driver);
        if (cached != null) return CompletableFuture.completedFuture(cached);
        follow(driver); // its death removes it from the cache
        return ask(new ToLeader.Ask.FindJob(driver), requestLimit).thenApply(answer -> switch (answer) {
            case ToAgent.Answer.Found found -> {
                JobSpec spec = JobSpec.of(found.job());
                if (!feed.isDead(driver)) jobs.put(driver, spec);
                yield spec;
            }
            case ToAgent.Answer.NoSuchJob _ -> throw ControlClient.noSuchJob(driver);
            case ToAgent.Answer _ -> throw unexpected(answer);
        });
    }

    @Override
    public CompletionStage<Optional<ProcessId>> homeOf(ProcessId driver) {
        return ask(new ToLeader.Ask.FindHome(driver), OPERATION_LIMIT)
                .thenApply(answer ->
                        answer instanceof ToAgent.Answer.Home(ProcessId node) ? Optional.of(node) : Optional.empty());
    }

    @Override
    public CompletionStage<List<ListedJob>> jobs() {
        return ask(new ToLeader.Ask.ListJobs(), requestLimit, ToAgent.Answer.Jobs.class)
                .thenApply(ToAgent.Answer.Jobs::jobs);
    }

    @Override
    public CompletionStage<Boolean> hasJob(ProcessId driver) {
        return ask(new ToLeader.Ask.FindJob(driver), requestLimit).thenApply(answer -> {
            if (answer instanceof ToAgent.Answer.Found) return true;
            if (answer instanceof ToAgent.Answer.NoSuchJob) return false;
            throw unexpected(answer);
        });
    }

    @Override
    public boolean follow(ProcessId process) {
        PublishedState known = published();
        if (follows.add(process, known)) agent.tell(new AgentCommand.Follow(process));
        return known.follows(process);
    }

    @Override
    public CompletionStage<ClusterView> wholeView() {
        if (feed.hasAllJobs()) return CompletableFuture.completedFuture(view());
        return allJobs.executors().thenApply(executors -> view().with(executors));
    }

    @Override
    public CompletionStage<DirectoryView> wholeDirectory() {
        return allJobs.directory();
    }

    @Override
    public CompletionStage<List<DurableValue>> namedValues(ValueQuestion question) {
        return ask(new ToLeader.Ask.ReadValues(question), OPERATION_LIMIT, ToAgent.Answer.Values.class)
                .thenApply(ToAgent.Answer.Values::named);
    }

    private CompletableFuture<ToAgent.Answer.Read> readJobs(JobProgress known) {
        return ask(new ToLeader.Ask.ReadJobs(known), OPERATION_LIMIT, ToAgent.Answer.Read.class);
    }

    @Override
    public CompletionStage<DirectoryReply> ask(DirectoryRequest request) {
        return ask(new ToLeader.Ask.AskDirectory(request), requestLimit, ToAgent.Answer.Replied.class)
                .thenApply(ToAgent.Answer.Replied::reply);
    }

    @Override
    public CompletionStage<OperationAnswer> operate(Operation operation) {
        Duration limit = operation instanceof Operation.Change ? CHANGE_LIMIT : OPERATION_LIMIT;
        return ask(new ToLeader.Ask.Operate(operation), limit, ToAgent.Answer.Operated.class)
                .thenApply(ToAgent.Answer.Operated::answer)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(unanswered(failure, limit)));
    }

    private Throwable unanswered(Throwable failure, Duration limit) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (!(cause instanceof ConnectionException coded) || coded.code() != ErrorCode.CONNECTION_TIMED_OUT)
            return cause;
        String message =
                "The control nodes (" + String.join(", ", contacts.all()) + ") did not finish the operation within "
                        + limit.toSeconds()
                        + " s: no majority of them answers, or a node that was to be added does not answer. Start the control nodes that are down. Running tasks continue meanwhile.";
        return new ConnectionException(ErrorCode.CONTROL_UNAVAILABLE, message, cause);
    }

    private <A extends ToAgent.Answer> CompletableFuture<A> ask(ToLeader.Ask ask, Duration limit, Class<A> expected) {
        return ask(ask, limit).thenApply(answer -> {
            if (!expected.isInstance(answer)) throw unexpected(answer);
            return expected.cast(answer);
        });
    }

    private static IllegalStateException unexpected(ToAgent.Answer answer) {
        return new IllegalStateException("the leader's answer does not fit the request: " + answer);
    }

    @Override
    public CompletionStage<Void> driverDied(ProcessId driver, ControlEvent.Cause cause, String detail) {
        return ask(new ToLeader.Ask.EndDriver(driver, cause, detail), requestLimit)
                .thenAccept(_ -> {});
    }

    @Override
    public void confirm(ProcessId process, long index) {
        agent.tell(new AgentCommand.Confirm(process, index));
    }

    @Override
    public void release(ProcessId driver) {
        agent.tell(new AgentCommand.Release(driver));
    }

    @Override
    public CompletionStage<ProcessId> startExecutor(ClusterView.Executor executor) {
        return ask(new ToLeader.Ask.StartExecutor(executor), requestLimit).thenApply(answer -> {
            if (answer instanceof ToAgent.Answer.Started started) return started.process();
            throw ControlClient.noSuchJob(executor.job());
        });
    }

    @Override
    public CompletionStage<Void> executorDied(ControlEntry.ExecutorDown death) {
        return ask(new ToLeader.Ask.EndExecutor(death), requestLimit).thenAccept(_ -> {});
    }

    private CompletableFuture<ToAgent.Answer> ask(ToLeader.Ask ask, Duration limit) {
        var answer = new CompletableFuture<ToAgent.Answer>();
        agent.tell(new AgentCommand.Submit(
                new PendingRequests.Pending(UUID.randomUUID(), ask, answer, System.nanoTime(), limit.toNanos())));
        return answer;
    }

    /** Addresses ({@code host:port}) of the members of the Pekko cluster. They follow the control log with a delay of some gossip rounds. */
    Set<String> pekkoMembers() {
        var addresses = new TreeSet<String>();
        for (String member : membership.members()) addresses.add(MembershipSystem.addressOf(member));
        return addresses;
    }

    /** Pekko address of this process, as {@code host:port}. */
    String pekkoAddress() {
        return membership.address();
    }

    /** Runs work on the one thread of the control plane's actors. */
    void runOnActorThread(Runnable work) {
        membership.system().executionContext().execute(work);
    }

    @Override
    public void close() {
        try {
            ask(new ToLeader.Ask.Leave(), GOODBYE_LIMIT).get(GOODBYE_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.info(
                    "{} left, but the control log did not confirm it: {}. The cluster notices after the node timeout.",
                    self,
                    e.toString());
        }
        abandon();
    }

    /** Closes the control plane without telling the leader, as a crash would. */
    void abandon() {
        try {
            plane.end();
        } catch (Exception e) {
            LOG.warn("The control plane of {} could not be closed cleanly", self, e);
        }
    }

    @Override
    public void onCutOff(Runnable listener) {
        feed.onCutOff(listener);
    }

    @Override
    public Optional<BrokenPair> brokenLinkToLeader() {
        return contacts.detour()
                .flatMap(detour -> nodeAt(detour.leader())
                        .map(leader ->
                                new BrokenPair(self(), leader, nodeAt(detour.relay()), Optional.of(detour.leader()))));
    }

    /** A node on the host of this Pekko address. */
    private Optional<ProcessId> nodeAt(String address) {
        return view().nodes().stream()
                .filter(node -> LeaderRelays.onSameHost(node.address(), address))
                .map(ClusterView.Node::process)
                .findFirst();
    }
}
