package io.mobula.python.remote;

import io.mobula.api.ActorBuilder;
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
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** The options of tasks, of an actor or of its calls, as {@code mobula._remote.options} has checked and named them. */
record Options(
        JsonNode json, Resources resources, Map<String, String> variables, Optional<PlacementGroup.Bundle> bundle) {
    /** The value of {@link #results} for a generator. */
    static final int STREAM = -1;

    static Options read(Message message, HeldObjects held) {
        JsonNode json = message.json();
        Optional<PlacementGroup.Bundle> bundle = json.optional("bundle")
                .map(index ->
                        held.<ObjectRef<PlacementGroup>>read(message).get().bundle(index.asInt()));
        return new Options(json, resources(json.path("resources")), texts(json.path("variables")), bundle);
    }

    static Resources resources(JsonNode amounts) {
        Resources all = Resources.none();
        for (var amount : amounts.properties())
            all = all.and(amount.getKey(), amount.getValue().asDouble());
        return all;
    }

    static Map<String, String> texts(JsonNode object) {
        return object.propertyStream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, field -> field.getValue().asString()));
    }

    Optional<String> text(String name) {
        return json.optional(name).map(JsonNode::asString);
    }

    int number(String name) {
        return json.path(name).asInt(0);
    }

    boolean flag(String name) {
        return json.path(name).asBoolean(false);
    }

    private Optional<Duration> duration(String name) {
        return json.optional(name).map(nanos -> Duration.ofNanos(nanos.asLong()));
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
    static StreamBuffer buffer() {
        return StreamBuffer.of(StreamBuffer.MOST_ELEMENTS).size(Bytes.mebi(256));
    }

    TaskBuilder task(Mobula session) {
        TaskBuilder task = placed(session.task()).maxRetries(number("retries"));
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

    KeyOptions keys() {
        KeyOptions keys =
                duration("sleepNanos").map(KeyOptions.DEFAULT::sleepAfter).orElse(KeyOptions.DEFAULT);
        return text("where").map(keys::where).orElse(keys);
    }

    private <B extends RemoteOptions<B>> B placed(B plain) {
        B builder = plain.resources(resources);
        builder = text("name").map(builder::name).orElse(builder);
        builder = text("node").map(builder::onNode).orElse(builder);
        builder = text("preferredNode").map(builder::preferNode).orElse(builder);
        return bundle.map(builder::in).orElse(builder);
    }
}
