package io.mobula.session.setup;

import io.mobula.api.Cluster.Traffic;
import io.mobula.api.Mobula;
import io.mobula.api.resource.Bytes;
import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlEvent;
import io.mobula.core.directory.ClusterInfo;
import io.mobula.core.host.HostedActor;
import io.mobula.core.host.HostedTask;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import io.mobula.core.message.JobShare;
import io.mobula.core.message.Share;
import io.mobula.core.object.ReplicaNodes;
import io.mobula.core.process.ProcessCore;
import io.mobula.core.waiting.WaitClock;
import io.mobula.process.Arguments;
import io.mobula.process.Links;
import io.mobula.process.LocalDirectory;
import io.mobula.process.LocalProcess;
import io.mobula.process.OverdueBodies;
import io.mobula.session.JobRuntime;
import io.mobula.session.Payloads;
import io.mobula.session.SessionLifecycle;
import io.mobula.session.capacity.CapacityWatch;
import io.mobula.session.capacity.EmbeddedAnswers;
import io.mobula.session.error.ActorNames;
import io.mobula.session.error.Thrown;
import io.mobula.session.host.ActorHosting;
import io.mobula.session.host.Invoker;
import io.mobula.session.host.JobRuntimes;
import io.mobula.session.host.OverdueBody;
import io.mobula.session.stored.StoredValues;
import io.mobula.session.value.EncodedPayloads;
import io.mobula.session.value.SharedPayloads;
import io.mobula.session.value.StrictPayloads;
import io.mobula.store.ObjectStore;
import io.mobula.system.LazyLogger;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;

/** A node in this JVM, for one session. The same process submits and runs the tasks, and no port is opened. */
public final class EmbeddedNode {
    private static final ProcessId SELF = ProcessId.node(1, 1);
    private static final String NAME = Thrown.EMBEDDED_NODE;
    private static final Logger LOG = LazyLogger.of(EmbeddedNode.class);

    private EmbeddedNode() {}

    /**
     * The resources and limits of an embedded node.
     *
     * @param jobShare quota and weight of the only job; without other jobs the weight has no effect
     * @param argumentBytes the part of the store that stored arguments of tasks may use at once
     * @param shards the number of parts into which the table of submitted tasks is divided
     * @param infeasibleGraceNanos the time until a task fails that asks for more than this node has
     */
    public record Settings(
            Demand capacity,
            JobShare jobShare,
            long argumentBytes,
            int shards,
            long infeasibleGraceNanos,
            long backlogBytes,
            Bytes storeCapacity,
            long inlineLimitBytes,
            long lineageBytes) {}

    /** Opens a session that shares or copies values without encoding them. */
    public static Mobula open(Settings settings) {
        return open(settings, new SharedPayloads(), Arguments.NONE, () -> {});
    }

    /**
     * Opens a session with the semantics of a cluster: values are encoded, and tasks run in another class loader.
     *
     * @param taskLoader loads the program's classes a second time, for the tasks
     */
    public static Mobula openStrict(
            Settings settings, ClassLoader programLoader, ClassLoader taskLoader, Runnable afterClose) {
        var store = ObjectStore.ofProgram(settings.storeCapacity());
        var stored = StoredValues.withoutPeers(store, SELF);
        Payloads inside = new EncodedPayloads(EncodedPayloads.Code.of(taskLoader), stored, settings.inlineLimitBytes());
        Payloads outside =
                new EncodedPayloads(EncodedPayloads.Code.ofProgram(programLoader), stored, settings.inlineLimitBytes());
        return open(settings, new StrictPayloads(outside, inside), stored, () -> {
            store.close();
            afterClose.run();
        });
    }

    /** Opens a session whose large values lie in a store that child processes can map. It closes the store. */
    public static Mobula openWithStore(Settings settings, ObjectStore store, ClassLoader loader) {
        var stored = StoredValues.withoutPeers(store, SELF);
        return open(
                settings,
                new EncodedPayloads(EncodedPayloads.Code.of(loader), stored, settings.inlineLimitBytes()),
                stored,
                store::close);
    }

    private static Mobula open(Settings settings, Payloads payloads, Arguments arguments, Runnable afterClose) {
        var runtime = new AtomicReference<JobRuntime>();
        var core = new ProcessCore.Settings(
                SELF,
                settings.capacity(),
                settings.argumentBytes(),
                settings.shards(),
                settings.infeasibleGraceNanos(),
                settings.lineageBytes());
        var directory = new LocalDirectory(new ClusterInfo.Site(SELF, NAME, settings.capacity()), settings.jobShare());
        var runtimes = new OnlyJob(runtime);
        var process = new LocalProcess(
                core, Links.NONE, directory, arguments, new Invoker(NAME, runtimes), settings.backlogBytes());
        process.setReplicaNodes(() -> new ReplicaNodes(List.of(SELF), List.of()));
        var _ = new ActorHosting(process, runtimes, NAME);
        process.onTaskRemoved(task -> {
            ActorHosting.ended(task);
            payloads.ended(task);
        });
        OverdueBody.subscribe(
                process.overdue(), OverdueBodies.GRACE, subject -> name(subject, payloads), EmbeddedNode::warn);
        directory.subscribe(process::handleControlEvent);
        var node = new ClusterView.Node(
                SELF,
                NAME,
                NAME,
                NAME,
                "",
                settings.capacity(),
                true,
                ProcessHandle.current().pid());
        var view = new ClusterView(1, List.of(node));
        process.handleControlEvent(new ControlEvent.Viewed(view));
        var surroundings = new JobRuntime.Surroundings(() -> view, () -> new Traffic(0, 0), JobRuntime.Mode.EMBEDDED);
        var closing = new SessionLifecycle(process, Optional.of(NAME), () -> {
            process.close();
            afterClose.run();
        });
        runtime.set(new JobRuntime(process, payloads, surroundings, new Share(SELF, settings.jobShare()), closing));
        var answers = new EmbeddedAnswers(process, settings.jobShare());
        runtime.get().setQuestions(answers);
        CapacityWatch.ofProgram(runtime.get().capacity(), SELF, answers, new WaitClock())
                .start();
        return runtime.get().root();
    }

    private static String name(OverdueBodies.Subject subject, Payloads payloads) {
        return switch (subject) {
            case OverdueBodies.Subject.Body(HostedTask task) -> payloads.name(task);
            case OverdueBodies.Subject.Factory(HostedActor actor) -> "the factory of " + ActorNames.full(actor.spec);
        };
    }

    /** Only warns: Java cannot end a thread by force, and this JVM belongs to the program. */
    private static void warn(OverdueBody body) {
        LOG.warn(
                "{}, and nothing can end it in this JVM. Other tasks can use its CPUs now, but it keeps its thread."
                        + " End its loop when TaskContext.current().isCancelled(), or run it on a cluster, which ends its"
                        + " process. Its stack:\n{}",
                body.describe(),
                body.stack());
    }

    /** Returns the same job runtime for every task, because an embedded node has one job. */
    private record OnlyJob(AtomicReference<JobRuntime> runtime) implements JobRuntimes {
        @Override
        public JobRuntime of(ProcessId job) {
            return runtime.get();
        }

        @Override
        public JobRuntime of(ProcessId actorsJob, HostedTask call) {
            return runtime.get();
        }
    }
}
