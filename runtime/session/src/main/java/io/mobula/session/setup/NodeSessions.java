package io.mobula.session.setup;

import io.mobula.api.Cluster.Traffic;
import io.mobula.api.spi.NodeSockets;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.Providers;
import io.mobula.api.spi.RunStorage;
import io.mobula.code.CallerLoader;
import io.mobula.code.LazyMap;
import io.mobula.core.control.ClusterView;
import io.mobula.core.control.Draining;
import io.mobula.core.host.HostedActor;
import io.mobula.core.host.HostedTask;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Share;
import io.mobula.core.object.ReplicaNodes;
import io.mobula.core.process.ProcessCore;
import io.mobula.core.waiting.CapacityUse;
import io.mobula.core.waiting.Wait;
import io.mobula.executor.BodyInvoker;
import io.mobula.folders.JobFiles;
import io.mobula.output.TaskOutputs;
import io.mobula.process.DirectoryClient;
import io.mobula.process.Links;
import io.mobula.process.LocalProcess;
import io.mobula.process.OverdueBodies;
import io.mobula.session.JobRuntime;
import io.mobula.session.SessionLifecycle;
import io.mobula.session.capacity.CapacityView;
import io.mobula.session.capacity.CapacityWatch;
import io.mobula.session.capacity.NodeQuestions;
import io.mobula.session.error.ActorNames;
import io.mobula.session.host.ActorHosting;
import io.mobula.session.host.Invoker;
import io.mobula.session.host.JobRuntimes;
import io.mobula.session.host.OverdueBody;
import io.mobula.session.stored.StoredValues;
import io.mobula.session.value.EncodedPayloads;
import io.mobula.trace.SpanExporter;
import io.mobula.wire.EncodedWork;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The sessions of tasks and actors that run on a node. Each job has one job runtime with the job's own class loader. */
public final class NodeSessions implements JobRuntimes {
    /** Provides each job's class loader, its weight and quota, and its storage for runs. */
    public interface Code {
        /**
         * The job's class loader. May block while code is fetched; if it throws, the task fails with that exception.
         */
        ClassLoader loader(ProcessId job);

        /** The job's weight and quota. May block and throw, like {@link #loader}. */
        Share share(ProcessId job);

        /** The files of the job's program. May block and throw, like {@link #loader}. */
        default JobFiles files(ProcessId job) {
            return JobFiles.NONE;
        }

        /** Called when nothing of the job runs here any longer. */
        void end(ProcessId job);

        /** Called when a job continues that was reported as ended. */
        void resumeJob(ProcessId job);

        /** Creates the job's storage for runs. May block and throw, like {@link #loader}. */
        RunStorage runStorage(JobRuntime runtime, ProjectName project);
    }

    /** A call from one job on an actor of another. */
    private record CrossJobCall(ProcessId actors, ProcessId callers) {}

    private final LazyMap<ProcessId, JobRuntime> runtimes = new LazyMap<>();
    private final LazyMap<CrossJobCall, JobRuntime> pairs = new LazyMap<>();
    private final Code code;
    private final StoredValues store;
    private final Limits limits;
    private final JobRuntime.Surroundings surroundings;
    private final LocalProcess process;
    private volatile @Nullable TaskOutputs outputs;
    private volatile NodeSockets sockets = NodeSockets.PLAIN;
    private volatile @Nullable SpanExporter spans;
    private volatile @Nullable NodeQuestions questions;

    /**
     * The size limits of the sessions in one process.
     *
     * @param backlogBytes the size of submitted work that may wait in this process
     * @param inlineLimitBytes the largest value that travels in messages; larger ones are stored
     */
    public record Limits(long backlogBytes, long inlineLimitBytes) {}

    /** The parts of a cluster that a session uses: the node's name, the cluster view, the traffic counters and the directory. */
    public record ClusterConnection(
            String node, Supplier<ClusterView> view, Supplier<Traffic> traffic, DirectoryClient directory) {}

    /** @param around wraps the invoker of all bodies */
    public NodeSessions(
            ProcessCore.Settings core,
            Links links,
            StoredValues store,
            Code code,
            Limits limits,
            ClusterConnection cluster,
            UnaryOperator<BodyInvoker> around) {
        var _ = Providers.get(); // load the provider first, because a job may bring its own copy of a runtime
        this.code = code;
        this.store = store;
        this.limits = limits;
        this.surroundings = new JobRuntime.Surroundings(cluster.view(), cluster.traffic());
        this.process = new LocalProcess(
                core,
                links,
                cluster.directory(),
                store,
                around.apply(new Invoker(cluster.node(), this)),
                limits.backlogBytes());
        process.setReplicaNodes(() -> replicaNodes(cluster.view()));
        var _ = new ActorHosting(process, this, cluster.node());
        process.onTaskRemoved(this::ended);
    }

    static ReplicaNodes replicaNodes(Supplier<ClusterView> view) {
        ClusterView now = view.get();
        List<ProcessId> leaving = now.draining().stream().map(Draining::node).toList();
        return new ReplicaNodes(
                now.nodes().stream()
                        .map(ClusterView.Node::process)
                        .filter(node -> !leaving.contains(node))
                        .toList(),
                leaving);
    }

    public LocalProcess process() {
        return process;
    }

    /** Sets the listener for tasks that still run this long after they were interrupted. Must be called before the first task runs. */
    public void onOverdueBody(Duration grace, Consumer<OverdueBody> listener) {
        OverdueBody.subscribe(process.overdue(), grace, NodeSessions::name, listener);
    }

    /**
     * Sets the listener for tasks that failed with an OutOfMemoryError.
     *
     * @param setting the name of the setting that raises this process's heap
     */
    public void onOutOfMemory(String setting, Consumer<String> listener) {
        process.heap().configure(setting, listener);
    }

    private static String name(OverdueBodies.Subject subject) {
        return switch (subject) {
            case OverdueBodies.Subject.Body(HostedTask task) ->
                (task.push.work() instanceof EncodedWork work ? work.name() : task.toString()) + " of "
                        + task.push.job();
            case OverdueBodies.Subject.Factory(HostedActor actor) ->
                "the factory of " + ActorNames.full(actor.spec) + " of " + actor.spec.job();
        };
    }

    /** Sets the receiver of the lines that tasks print. Must be called before the first task runs. */
    public void setOutputs(TaskOutputs where) {
        outputs = where;
    }

    /** Sets the sockets that libraries get. Must be called before the first task runs. */
    public void setSockets(NodeSockets ofNode) {
        sockets = ofNode;
    }

    /** Sets the receiver of all jobs' spans. Must be called before the first task runs. */
    public void setSpanExporter(SpanExporter exporter) {
        spans = exporter;
    }

    /** Warns from now on, in the output of their job, when tasks that were submitted here wait for capacity. */
    public void watchCapacity(String node, NodeQuestions questions) {
        this.questions = questions;
        var view = new CapacityView(process, surroundings.view(), CapacityUse.Nodes.MAY_JOIN);
        CapacityWatch.ofHost(view, questions, wait -> warn(node, wait)).start();
    }

    private void warn(String node, Wait wait) {
        TaskOutputs where = outputs;
        if (where == null) return;
        where.openStream(wait.job().toString(), "mobula " + node)
                .ifPresent(stream -> stream.printError("WARN " + wait.text()));
    }

    @Override
    public JobRuntime of(ProcessId job) {
        JobRuntime known = runtimes.known(job);
        return known != null ? known : runtimes.get(job, this::start);
    }

    private JobRuntime start(ProcessId job) {
        JobRuntime runtime = runtime(code.loader(job), job);
        runtime.setRunStorage(code::runStorage);
        runtime.setFiles(code.files(job));
        return runtime;
    }

    private JobRuntime runtime(ClassLoader loader, ProcessId job) {
        var payloads = new EncodedPayloads(EncodedPayloads.Code.of(loader), store, limits.inlineLimitBytes());
        var runtime = new JobRuntime(process, payloads, surroundings, code.share(job), SessionLifecycle.NEVER);
        runtime.setOutputs(outputs);
        runtime.setSockets(sockets);
        runtime.setQuestions(questions);
        SpanExporter exporter = spans;
        if (exporter != null) runtime.setSpanExporter(exporter, loader);
        return runtime;
    }

    /**
     * The job runtime for a call to an actor. The caller's code is loaded only if the actor's own job cannot run the body,
     * as it can run most method references.
     */
    @Override
    public JobRuntime of(ProcessId actorsJob, HostedTask call) {
        JobRuntime own = of(actorsJob);
        ProcessId caller = call.push.job();
        if (caller.equals(actorsJob) || own.payloads().runsWithoutCallerCode(call)) return own;
        return pairs.get(new CrossJobCall(actorsJob, caller), _ -> {
            var loader = new CallerLoader(code.loader(actorsJob), code.loader(caller));
            JobRuntime both = runtime(loader, actorsJob);
            both.setRunStorage((_, project) -> own.runStorage(project));
            both.setFiles(own.files());
            return both;
        });
    }

    private void ended(HostedTask task) {
        ActorHosting.ended(task);
        ProcessId job = task.actor == null ? task.push.job() : task.actor.spec.job();
        JobRuntime runtime = runtimes.known(job);
        if (runtime != null) runtime.payloads().ended(task);
        JobRuntime pair = task.actor == null ? null : pairs.known(new CrossJobCall(job, task.push.job()));
        if (pair != null) pair.payloads().ended(task);
    }

    /** Ends a job whose driver is dead and which has no detached actors left. */
    public void endJob(ProcessId driver) {
        runtimes.remove(driver, runtime -> runtime.beforeEnd().runWithShortWait());
        pairs.removeIf(pair -> pair.callers().equals(driver) || pair.actors().equals(driver));
        process.endJob(driver);
        code.end(driver);
    }

    /** Continues a job that was reported as ended, because one of its detached actors is alive. */
    public void resumeJob(ProcessId driver) {
        code.resumeJob(driver);
    }

    /** Runs the last actions of all jobs, because this process ends. */
    public void beforeClose() {
        for (JobRuntime runtime : runtimes.known()) runtime.beforeEnd().runWithShortWait();
    }
}
