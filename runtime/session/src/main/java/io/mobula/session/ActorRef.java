package io.mobula.session;

import io.mobula.api.ActorAction;
import io.mobula.api.ActorCall;
import io.mobula.api.ActorHandle;
import io.mobula.api.ActorStream;
import io.mobula.api.Explanation;
import io.mobula.api.ObjectRef;
import io.mobula.api.ObjectStream;
import io.mobula.api.Retry;
import io.mobula.api.StreamBuffer;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ValueException;
import io.mobula.api.spi.Bodies;
import io.mobula.api.spi.Body;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.ActorSpec;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.message.ActorEnd;
import io.mobula.process.OutgoingCalls;
import io.mobula.session.error.ActorNames;
import io.mobula.wire.value.ActorHandleData;
import java.io.Serializable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The runtime's {@link ActorHandle}: calls an actor through this process's queue of calls to it. */
public final class ActorRef<A> implements ActorHandle<A>, SessionBound, Serializable {
    private static final long serialVersionUID = 1L;

    private final transient MobulaSession session;
    private final transient ActorSpec spec;
    private final transient CallSettings settings;
    private final transient ActorHold actorHold;
    private final transient OutgoingCalls calls;
    private final transient CallOptions options;

    public ActorRef(MobulaSession session, ActorSpec spec, CallSettings settings, ActorHold actorHold) {
        this.session = session;
        this.spec = spec;
        this.settings = settings;
        this.actorHold = actorHold;
        session.runtime().process().directory().follow(spec.job());
        this.calls = session.runtime().process().actors().callsTo(spec.id());
        this.options = new CallOptions(spec, settings, calls.lane(settings.lane()));
    }

    @Override
    public JobRuntime runtime() {
        return session.runtime();
    }

    @Override
    public String title() {
        return "The handle on " + ActorNames.full(spec);
    }

    @Override
    public String instead() {
        return "Call the actor from its own session; on one cluster, give it a name and look for that here with"
                + " find(…)";
    }

    public ActorSpec spec() {
        return spec;
    }

    public ActorHandleData mark() {
        return settings.mark(spec);
    }

    public ActorHold actorHold() {
        return actorHold;
    }

    /** Ends the hold of this handle and of those that share it. A detached actor needs no hold. */
    public void release() {
        if (!spec.detached()) actorHold.release();
    }

    public void checkNotReleased() {
        if (actorHold.isReleased()) throw new IllegalStateException(title() + " was released");
    }

    private ActorRef<A> with(CallSettings next) {
        return new ActorRef<>(session, spec, next, actorHold);
    }

    @Override
    public <R extends @Nullable Object> ObjectRef<R> call(ActorCall<? super A, ? extends R> call) {
        return submit(Body.of(call));
    }

    @Override
    public ObjectRef<Void> run(ActorAction<? super A> action) {
        return submit(Body.of(action));
    }

    @Override
    public void send(ActorAction<? super A> action) {
        CellRef<Void> sent = submit(Body.of(action));
        SendFailureLog.watch(sent, () -> "An actor call made with send(…)");
        // Mobula's own actors get sends that last, and that no program needs at its end.
        if (spec.detached() && !runtime().isEmbedded() && !spec.type().startsWith("io.mobula."))
            session.here().lifecycle().awaitAtClose(sent);
    }

    @Override
    public <R extends @Nullable Object> ObjectRef<R> callAsync(
            ActorCall<? super A, ? extends CompletionStage<? extends R>> call) {
        checkNotReleased();
        Body body = Body.of(new Bodies.Async<A, R>(call));
        MobulaSession from = session.here();
        return from.launch(body, launch(from, Body.isBody(call) ? Body.of(call) : body, Optional.empty()));
    }

    private <R extends @Nullable Object> CellRef<R> submit(Body body) {
        checkNotReleased();
        return submit(session.here(), body);
    }

    private <R extends @Nullable Object> CellRef<R> submit(MobulaSession from, Body body) {
        return from.launch(body, launch(from, body, Optional.empty()));
    }

    /** @param named the user's body, which gives the call its name */
    private Submission launch(MobulaSession from, Body named, Optional<Submission.ElementSink> sink) {
        return new Submission(
                options.of(named, from),
                List.of(),
                settings.deadlineNanos(from.deadlineNanos()),
                Optional.of(new CallTicket(spec, calls, calls.lane(settings.lane()), actorHold)),
                sink);
    }

    @Override
    public <T> ObjectStream<T> stream(StreamBuffer buffer, ActorStream<? super A, T> call) {
        checkNotReleased();
        Body body = Body.of(new Bodies.StreamedCall<A, T>(call, buffer));
        MobulaSession from = session.here();
        return from.multiResultTasks().stream(
                buffer, sink -> from.launch(body, launch(from, Body.of(call), Optional.of(sink))));
    }

    @Override
    public ActorHandle<A> withTimeout(Duration limit) {
        if (!limit.isPositive()) throw new IllegalArgumentException("a timeout must be positive: " + limit);
        return with(new CallSettings(settings.lane(), CellRef.nanos(limit), settings.retry(), settings.maxRetries()));
    }

    @Override
    public ActorHandle<A> withGroup(String concurrencyGroup) {
        if (spec.lanes().stream().noneMatch(lane -> lane.name().equals(concurrencyGroup))) {
            throw new IllegalArgumentException(ActorNames.full(spec) + " has no concurrency group '" + concurrencyGroup
                    + "', but "
                    + spec.lanes().stream()
                            .map(lane -> lane.name().isEmpty() ? "the default one" : "'" + lane.name() + "'")
                            .collect(Collectors.joining(", ")));
        }
        return with(
                new CallSettings(concurrencyGroup, settings.timeoutNanos(), settings.retry(), settings.maxRetries()));
    }

    @Override
    public ActorHandle<A> withRetry(Retry policy) {
        return with(new CallSettings(
                settings.lane(), settings.timeoutNanos(), TaskSettings.rule(policy), settings.maxRetries()));
    }

    public ActorHandle<A> withMaxRetries(int count) {
        return with(
                new CallSettings(settings.lane(), settings.timeoutNanos(), settings.retry(), OptionalInt.of(count)));
    }

    @Override
    public ObjectRef<Void> stop() {
        MobulaSession from = session.here();
        from.checkOpen();
        checkNotReleased();
        ActorRef<A> plain = with(CallSettings.DEFAULT);
        return new ActorStop(from, spec, calls).by(() -> plain.submit(from, Body.of(Bodies.Stop.STOP)));
    }

    @Override
    public void kill() {
        session.checkOpen();
        killer().accept(ActorRecord.Dead.plainKillBy(session.here().describeCaller()));
    }

    /** Takes a reason, and kills the actor. It does not hold this handle. */
    public Consumer<String> killer() {
        var process = session.runtime().process();
        var id = spec.id();
        return why -> process.tell(new DirectoryRequest.EndActor(id, ActorEnd.KILLED, why));
    }

    @Override
    public Optional<String> name() {
        return spec.name().isEmpty() ? Optional.empty() : Optional.of(spec.name());
    }

    @Override
    public String id() {
        return spec.id().toString();
    }

    @Override
    public Explanation explain() {
        return session.runtime().explanations().explain(spec, calls.latest(), session);
    }

    /**
     * Refuses serialization by anything but Mobula's own codec, which does not use this method: a handle written
     * elsewhere would not keep the actor alive.
     */
    private Object writeReplace() {
        throw new ValueException(
                ErrorCode.REF_OUTSIDE_MESSAGE,
                ActorNames.full(spec)
                        + " was serialized by something other than Mobula. Such a handle cannot keep the actor"
                        + " alive. Give the actor a name, and look it up with find(…)",
                null);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ActorRef<?> ref && ref.spec.id().equals(spec.id());
    }

    @Override
    public int hashCode() {
        return spec.id().hashCode();
    }

    @Override
    public String toString() {
        return "ActorHandle(" + ActorNames.shown(spec) + ", " + spec.id() + ")";
    }
}
