package io.mobula.session;

import io.mobula.api.Action;
import io.mobula.api.ActorBuilder;
import io.mobula.api.ActorFactory;
import io.mobula.api.ActorHandle;
import io.mobula.api.Cluster;
import io.mobula.api.GroupBuilder;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.ObjectStream;
import io.mobula.api.Priority;
import io.mobula.api.PutBuilder;
import io.mobula.api.Ready;
import io.mobula.api.StreamTask;
import io.mobula.api.Task;
import io.mobula.api.TaskBuilder;
import io.mobula.api.error.MobulaException;
import io.mobula.api.error.SessionException;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.DetachedProcesses;
import io.mobula.api.spi.ProjectName;
import io.mobula.core.directory.ProjectNamespace;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.TaskId;
import io.mobula.core.message.Failure;
import io.mobula.core.owner.TaskOptions;
import io.mobula.process.Cell;
import io.mobula.session.error.FailureMessages;
import io.mobula.system.LazyLogger;
import java.io.Serializable;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The runtime's {@link Mobula}: the session of a program or of one task. Sessions derived from it differ only in
 * deadline, priority, namespace and the project that they show.
 */
public final class MobulaSession implements Mobula, SessionBound, DetachedProcesses {
    static final long PUT_CODE = 0x70757400L;

    private static final String DEFAULT_NAMESPACE = "default";

    /**
     * The parts that a session shares with the sessions derived from it.
     *
     * @param deadlineNanos the original deadline; {@link Long#MAX_VALUE} without one
     * @param openChildren the tasks submitted by the session's body; empty for a session without a body
     */
    record Scope(
            JobRuntime runtime,
            ProcessId job,
            ChildIds childIds,
            SessionLifecycle closing,
            InheritedSettings inherited,
            long deadlineNanos,
            Optional<OpenChildren> openChildren) {}

    private final Scope scope;
    private final long deadlineNanos;
    private final InheritedSettings inherited;
    private final String namespace;
    private final ProjectName project;

    MobulaSession(Scope scope) {
        this(scope, scope.deadlineNanos, scope.inherited, DEFAULT_NAMESPACE, scope.runtime.project());
    }

    private MobulaSession(
            Scope scope, long deadlineNanos, InheritedSettings inherited, String namespace, ProjectName project) {
        this.scope = scope;
        this.deadlineNanos = deadlineNanos;
        this.inherited = inherited;
        this.namespace = namespace;
        this.project = project;
    }

    @Override
    public JobRuntime runtime() {
        return scope.runtime();
    }

    @Override
    public String title() {
        return "A captured session";
    }

    @Override
    public String instead() {
        return "Capture the session that submits: in the body it is the task's own";
    }

    long deadlineNanos() {
        return deadlineNanos;
    }

    InheritedSettings inherited() {
        return inherited;
    }

    public String namespace() {
        return namespace;
    }

    public ProjectName project() {
        return project;
    }

    /** The namespace as the directory knows it. */
    String storedNamespace() {
        return new ProjectNamespace(project, namespace).stored();
    }

    /** See {@link io.mobula.api.spi.RunStorage#viewOf}. */
    public MobulaSession viewOf(ProjectName other) {
        return new MobulaSession(scope, deadlineNanos, inherited, namespace, other);
    }

    private void checkOwnProject() {
        if (!project.equals(runtime().project()))
            throw new IllegalStateException("A job of project %s cannot start work in project %s"
                    .formatted(runtime().project(), project));
    }

    /** Whether this is the program's own session, or derived from it. */
    @SuppressWarnings("ReferenceEquality") // compares identity: the scope must be the same object
    public boolean isOfProgram() {
        return scope == runtime().root().scope;
    }

    /** A session like this one that does not count as the program's. In strict mode it decodes with the tasks' classes. */
    public MobulaSession withClassesOfTasks() {
        return new MobulaSession(new Scope(
                scope.runtime,
                scope.job,
                scope.childIds,
                scope.closing,
                scope.inherited,
                scope.deadlineNanos,
                scope.openChildren));
    }

    public SessionLifecycle lifecycle() {
        return scope.closing();
    }

    public void checkOpen() {
        scope.closing().checkOpen();
    }

    /** Warns of a body that would behave differently on a cluster. */
    public void checkBody(Body body) {
        checkOpen();
        runtime().warnings().check(body);
    }

    /** The exception for a task that ended because this session did. */
    SessionException endOf(String task) {
        return scope.closing().endOf(task);
    }

    /** The exception that the user sees for the failure of a cell. */
    public MobulaException exception(Failure failure, Cell cell) {
        return FailureMessages.exception(failure, cell.name(), new SessionFailureContext(this));
    }

    /** The task or process that acts, for messages. */
    String describeCaller() {
        RunningTask running = RunningTask.current();
        return running == null
                ? runtime().self().toString()
                : running.id() + " on " + runtime().self();
    }

    public ProcessId job() {
        return scope.job();
    }

    /**
     * This session with another namespace. Used when a session is decoded: the reader gets its own session with the
     * namespace of the written one.
     */
    public MobulaSession in(String space) {
        return space.equals(namespace) ? this : new MobulaSession(scope, deadlineNanos, inherited, space, project);
    }

    /**
     * The session to use on this thread. Inside a task it is the task's own session, with this one's namespace and the
     * earlier of the two deadlines. A deadline inherited by this session's own task does not count: an actor may have
     * kept the session from an earlier call.
     */
    @SuppressWarnings("ReferenceEquality") // compares identity: the scope must be the same object
    public MobulaSession here() {
        RunningTask running = RunningTask.current();
        if (running == null || running.runtime() != runtime()) return this;
        MobulaSession own = running.session();
        if (own.scope == scope) return this;
        long derived = deadlineNanos == scope.deadlineNanos ? Long.MAX_VALUE : deadlineNanos;
        return new MobulaSession(own.scope, Math.min(derived, own.deadlineNanos), own.inherited, namespace, project);
    }

    @Override
    public <R extends @Nullable Object> ObjectRef<R> submit(Task<? extends R> body) {
        return here().submit(body, TaskSettings.DEFAULT);
    }

    @Override
    public ObjectRef<Void> submit(Action body) {
        return here().submit(body, TaskSettings.DEFAULT);
    }

    @Override
    public <T> ObjectStream<T> stream(StreamTask<T> body) {
        return streamWith(body, TaskSettings.DEFAULT);
    }

    <T> ObjectStream<T> streamWith(StreamTask<T> body, TaskSettings settings) {
        return here().multiResultTasks().stream(body, settings);
    }

    <R extends @Nullable Object> List<ObjectRef<R>> submitManyWith(
            int count, Task<? extends List<? extends R>> body, TaskSettings settings) {
        return here().multiResultTasks().many(count, body, settings);
    }

    /** Submits tasks with more than one result. */
    MultiResultTasks multiResultTasks() {
        return new MultiResultTasks(this);
    }

    @Override
    public TaskBuilder task() {
        return new TaskSettings.Builder(this, TaskSettings.DEFAULT);
    }

    <R extends @Nullable Object> ObjectRef<R> submitWith(Serializable lambda, TaskSettings settings) {
        return here().submit(lambda, settings);
    }

    private <R extends @Nullable Object> ObjectRef<R> submit(Serializable lambda, TaskSettings settings) {
        return launch(Body.of(lambda), settings, Optional.empty());
    }

    /** Submits a task, in a process of its own if the settings ask for one. */
    <R extends @Nullable Object> CellRef<R> launch(
            Body body, TaskSettings settings, Optional<Submission.ElementSink> sink) {
        return settings.remote().isolation().isEmpty()
                ? launch(body, task(body, settings, sink))
                : OwnProcessRequest.around(this, settings.named(body), its -> launch(body, task(body, its, sink)));
    }

    private Submission task(Body body, TaskSettings settings, Optional<Submission.ElementSink> sink) {
        checkOwnProject();
        TaskOptions options = runtime().options().of(settings, inherited, body);
        return new Submission(options, settings.after(), settings.deadlineNanos(deadlineNanos), Optional.empty(), sink);
    }

    /** This session for work that neither an interrupt nor the deadline of the running body ends, against TASK-9. */
    public MobulaSession outlivingItsBody() {
        var free = new Scope(
                runtime(), scope.job, scope.childIds, scope.closing, scope.inherited, Long.MAX_VALUE, Optional.empty());
        long derived = deadlineNanos == scope.deadlineNanos ? Long.MAX_VALUE : deadlineNanos;
        return new MobulaSession(free, derived, inherited, namespace, project);
    }

    /** This session for work that differs each time the body runs, and so must not shift the body's {@link ChildIds}. */
    MobulaSession withOwnIds(long deadline) {
        var ids = new ChildIds(nextLife(0), runtime().process(), null);
        var own = new Scope(runtime(), scope.job, ids, scope.closing, scope.inherited, deadline, scope.openChildren);
        return new MobulaSession(own, deadline, inherited, namespace, project);
    }

    /** Submits a task or an actor call. */
    <R extends @Nullable Object> CellRef<R> launch(Body body, Submission launch) {
        checkOpen();
        JobRuntime runtime = runtime();
        TaskId id = nextId(body.code().codeHash());
        long number = launch.call().isEmpty()
                ? runtime.process().nextNumber()
                : runtime.process().nextNumber(launch.call().get().lane());
        CellRef<R> ref = handle(Cell.ofResult(runtime.self(), number, launch.options(), id));
        TaskSubmitter.submit(scope, body, launch, id, ref.cell);
        return ref;
    }

    /** Submits a task whose result completes an existing cell. */
    void launchInto(Cell result, TaskId id, Body body, TaskSettings settings) {
        TaskSubmitter.submit(scope, body, task(body, settings, Optional.empty()), id, result);
    }

    /**
     * An id for an actor or a group. It never repeats, because a task that runs again may find the actor of its earlier
     * run dead.
     */
    TaskId nextLife(long codeHash) {
        checkOwnProject();
        return nextId(codeHash).begunBy(runtime().self(), runtime().process().nextNumber());
    }

    public TaskId nextId(long codeHash) {
        return scope.childIds().nextId(codeHash);
    }

    <T extends @Nullable Object> CellRef<T> handle(Cell cell) {
        var ref = new CellRef<T>(cell, this);
        runtime().payloads().track(ref);
        return ref;
    }

    @Override
    public <T extends @Nullable Object> ObjectRef<T> put(T value) {
        return put(value, "put");
    }

    @Override
    public PutBuilder object() {
        return new PutSettings(this, 1, Optional.empty());
    }

    @Override
    public CompletableFuture<Void> persist(ObjectRef<?> ref) {
        here().checkOpen();
        return Replication.on(Replication.COPIES, ref);
    }

    <T extends @Nullable Object> ObjectRef<T> put(T value, String name) {
        CellRef<T> ref = beginPut(name);
        var _ = runtime().payloads().seal(value, ref.cell);
        return ref;
    }

    /** The ref of a new object. The caller completes its cell. */
    public <T extends @Nullable Object> CellRef<T> beginPut(String name) {
        return here().newObject(name);
    }

    <T extends @Nullable Object> CellRef<T> newObject(String name) {
        checkOpen();
        return handle(Cell.ofPut(runtime().self(), runtime().process().nextNumber(), name, nextId(PUT_CODE)));
    }

    @Override
    public <T extends @Nullable Object> List<T> getAll(Collection<? extends ObjectRef<? extends T>> refs) {
        return MultiRefWait.values(refs);
    }

    @Override
    public <T extends @Nullable Object> ObjectRef<List<T>> all(Collection<? extends ObjectRef<? extends T>> refs) {
        return new GatheredRefs(this).of(List.copyOf(refs));
    }

    @Override
    public <T extends @Nullable Object> Ready<T> await(
            Collection<? extends ObjectRef<? extends T>> refs, int count, Duration atMost) {
        return new MultiRefWait<T>(refs).first(count, atMost);
    }

    @Override
    public <T extends @Nullable Object> Iterable<ObjectRef<T>> asCompleted(
            Collection<? extends ObjectRef<? extends T>> refs) {
        return new MultiRefWait<T>(refs).asCompleted();
    }

    @Override
    public <A> ActorHandle<A> start(ActorFactory<? extends A> factory) {
        return actor().start(factory);
    }

    @Override
    public ActorBuilder actor() {
        return new ActorSettings.Builder(this, ActorSettings.DEFAULT);
    }

    @Override
    public <A> Optional<ActorHandle<A>> find(Class<A> type, String name) {
        return new ActorLookup(here()).find(type, name);
    }

    @Override
    public GroupBuilder group() {
        return GroupSettings.of(this);
    }

    @Override
    public Mobula withDeadline(Duration fromNow) {
        MobulaSession here = here();
        long deadline = Math.min(here.deadlineNanos, System.nanoTime() + CellRef.nanos(fromNow));
        return new MobulaSession(here.scope, deadline, here.inherited, here.namespace, project);
    }

    @Override
    public Mobula withPriority(Priority priority) {
        MobulaSession here = here();
        var next = here.inherited.with(priority);
        return new MobulaSession(here.scope, here.deadlineNanos, next, here.namespace, project);
    }

    @Override
    public Mobula withNamespace(String name) {
        if (name.isBlank()) throw new IllegalArgumentException("The namespace is blank");
        if (!ProjectNamespace.parse(name).project().isDefault())
            throw new IllegalArgumentException(
                    "The namespace " + name + " is reserved for a project. Leave out the '~'");
        MobulaSession here = here();
        return new MobulaSession(here.scope, here.deadlineNanos, here.inherited, name, project);
    }

    @Override
    public boolean hasDetachedProcesses() {
        return !runtime().isEmbedded();
    }

    @Override
    public Cluster cluster() {
        return new ViewedCluster(runtime().view(), runtime().traffic());
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // compares identity: of the sessions of one job, only the root can be closed
    public void close() {
        if (RunningTask.current() != null || this != runtime().root()) return;
        lifecycle()
                .awaitSends()
                .ifPresent(warning -> LazyLogger.of(MobulaSession.class).warn(warning));
        runtime().warnings().await();
        // The other actions come first, because they may add work.
        runtime().beforeEnd().add(runtime().stoppedWork()::warn);
        runtime().beforeEnd().run();
        try {
            scope.closing().close();
        } finally {
            runtime().afterEnd().run();
        }
    }

    public static TaskBuilder unlisted(TaskBuilder tasks) {
        return ((TaskSettings.Builder) tasks).unlisted();
    }
}
