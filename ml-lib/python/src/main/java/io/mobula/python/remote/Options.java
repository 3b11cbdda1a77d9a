package io.mobula.python.remote;

import io.mobula.api.ActorBuilder;
import io.mobula.api.ActorHandle;
import io.mobula.api.KeyOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.RemoteOptions;
import io.mobula.api.Retry;
import io.mobula.api.StreamBuffer;
import io.mobula.api.TaskBuilder;
import io.mobula.api.resource.Bytes;
import io.mobula.api.resource.PlacementGroup;
import io.mobula.api.resource.Resources;
import io.mobula.api.resource.Strategy;
import io.mobula.api.spi.NamedBody;
import io.mobula.api.spi.Providers;
import io.mobula.python.values.Fields;
import io.mobula.python.values.Received;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The options of tasks, of an actor or of its calls, as {@code mobula._remote.options} has checked and named them. */
record Options(
        Fields fields, Resources resources, Map<String, String> variables, Optional<PlacementGroup.Bundle> bundle) {

    /** The value of {@link #results} for a generator. */
    static final int STREAM = -1;

    /** @param arguments the options, and the group if they name a bundle */
    static Options read(List<Received> arguments) {
        var fields = new Fields(arguments.getFirst());
        Optional<PlacementGroup.Bundle> bundle = fields.find("bundle", Long.class)
                .map(index -> arguments
                        .getLast()
                        .<ObjectRef<PlacementGroup>>held()
                        .get()
                        .bundle(index.intValue()));
        return new Options(
                fields,
                resources(fields.mapOf("resources", Double.class)),
                fields.mapOf("variables", String.class),
                bundle);
    }

    static Resources resources(Map<String, Double> amounts) {
        var all = new Resources(amounts);
        // Only this method refuses 1.5 GPUs.
        return amounts.containsKey(Resources.GPU) ? all.gpus(all.amount(Resources.GPU)) : all;
    }

    Optional<String> text(String name) {
        return fields.findText(name);
    }

    int number(String name) {
        return (int) fields.number(name);
    }

    boolean flag(String name) {
        return fields.flag(name);
    }

    private Optional<Duration> duration(String name) {
        return fields.find(name, Long.class).map(Duration::ofNanos);
    }

    int results() {
        return number("results");
    }

    /** Python decides which exceptions count. */
    Retry retry() {
        return Retry.times(number("retries"))
                .on(RaisedException.Retryable.class)
                .backoff(Duration.ofMillis(10), 1);
    }

    /** A generator runs ahead of its consumer, as in Ray. */
    StreamBuffer buffer() {
        long elements = fields.find("ahead", Long.class).orElse(Long.MAX_VALUE);
        return StreamBuffer.of((int) Math.min(elements, StreamBuffer.MOST_ELEMENTS))
                .size(Bytes.mebi(256));
    }

    ActorHandle<RemoteActor> retrying(ActorHandle<RemoteActor> actor) {
        if (!flag("hasOwnRetries")) return actor;
        ActorHandle<RemoteActor> own = Providers.get().withMaxRetries(actor, number("retries"));
        return flag("retriesExceptions") ? own.withRetry(retry()) : own;
    }

    TaskBuilder task(Mobula session) {
        TaskBuilder task = placed(session.task()).maxRetries(number("retries"));
        if (flag("isUnlisted")) task = Providers.get().unlisted(task.name(fields.text("name") + NamedBody.UNLISTED));
        if (flag("retriesExceptions")) task = task.retry(retry());
        return flag("spreads") ? task.strategy(Strategy.SPREAD) : task;
    }

    ActorBuilder actor(Mobula session) {
        ActorBuilder actor = placed(session.actor())
                .maxRestarts(number("restarts"))
                .maxRetries(number("retries"))
                .concurrencyGroup(RemoteActor.SIDE_GROUP, RemoteActor.MAX_GROUP_CALLS);
        actor = duration("snapshotNanos").map(actor::snapshotEvery).orElse(actor);
        if (flag("isConcurrent"))
            actor = actor.concurrencyGroup(RemoteActor.CONCURRENT_GROUP, RemoteActor.MAX_GROUP_CALLS);
        return flag("isDetached") ? actor.detached() : actor;
    }

    /** Python checks its states itself. */
    KeyOptions keys() {
        KeyOptions keys =
                duration("sleepNanos").map(KeyOptions.DEFAULT::sleepAfter).orElse(KeyOptions.DEFAULT);
        keys = duration("timeoutNanos").map(keys::callTimeout).orElse(keys);
        keys = fields.find("attempts", Long.class)
                .map(Long::intValue)
                .map(keys::maxAttempts)
                .orElse(keys);
        return text("where").map(keys::where).orElse(keys).withoutStateCheck();
    }

    private <B extends RemoteOptions<B>> B placed(B plain) {
        B builder = plain.resources(resources);
        builder = text("name").map(builder::name).orElse(builder);
        builder = text("node").map(builder::onNode).orElse(builder);
        builder = text("preferredNode").map(builder::preferNode).orElse(builder);
        return bundle.map(builder::in).orElse(builder);
    }
}
