package io.mobula.api.spi;

import io.mobula.api.ActorCall;
import io.mobula.api.ActorFactory;
import java.io.Serializable;
import java.util.List;
import java.util.Optional;

/**
 * A request to a shard: a detached actor that runs a fixed part of the keys of some actors by key. Requests are in the api
 * module for the same reason as {@link Bodies}.
 *
 * <p>A request is no body, so the refs in it are no dependencies. A call that waited for one would hold back the calls of
 * all keys in the shard.
 */
public sealed interface ShardRequest {
    /** The object of a shard's actor. */
    interface Shard {}

    /**
     * The factory of a shard. The control log stores it.
     *
     * @param version the version of the definition that the shard runs
     * @param replaces the journal's version of the definition that is in force until this one is written
     */
    record Start(String namespace, String name, String version, long replaces, int index)
            implements ActorFactory<Shard> {
        @Override
        public Shard create() {
            return Providers.get().keys().shard(this);
        }
    }

    /** Carries a request as an actor call. The shard runs the call only to get the request. */
    record Envelope(ShardRequest request) implements ActorCall<Shard, ShardRequest> {
        @Override
        public ShardRequest on(Shard shard) {
            return request;
        }
    }

    /** A request that waits for the earlier ones of its key. */
    sealed interface InTurn extends ShardRequest {
        String key();
    }

    /** Runs an {@code ActorCall} or an {@code ActorAction} on the key's object. The entries of shards store it. */
    record Call(String key, Serializable body) implements InTurn {}

    /** The entries of shards store it. */
    record Delete(String key) implements InTurn {}

    /**
     * A request from another key. It runs once, however often it is sent with this id (KEY-9).
     *
     * @param level how deeply the call is nested in others (KEY-6)
     * @param isSavedSend the sender repeats it after a failure, so an exception undoes it (KEY-11). A node that skips this
     *     field saves the exception in a receipt, which keeps the repeats from running
     * @param hash replaces the receiver's hash of the values and the code, which a new version may change
     */
    record Once(
            String id,
            int level,
            InTurn request,
            @AddedField boolean isSavedSend,
            @AddedField Optional<String> hash) implements InTurn {
        public Once(String id, int level, InTurn request) {
            this(id, level, request, false, Optional.empty());
        }

        @Override
        public String key() {
            return request.key();
        }
    }

    /** Tells that no request will come with these ids again. */
    record Release(List<String> ids) implements ShardRequest {}

    /** Lets the request with this id run again, unless it has changed something. The answer is false if it has. */
    record ForgetRead(String id) implements ShardRequest {}

    /** Runs a timer, if it is still set for this time. */
    record Fire(String key, String timer, long dueMillis) implements InTurn {}

    /** Asks for a page of keys, as a {@code List<String>}. */
    record ListKeys(String prefix, String after) implements ShardRequest {}

    /** Asks for an {@code Optional<KeyAdmin.Key>}. */
    record Inspect(String key) implements ShardRequest {}

    /**
     * A send in the form in which shards store it. If it fails and is not within a {@link Once}, the receiver keeps it
     * (KEY-11).
     *
     * @param classFiles have the lambda, if the sender's present version lacks it (KEY-14)
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record StoredSend(String key, byte[] entry, Optional<byte[]> classFiles) implements InTurn {}

    /** Like {@link Delete}, but overtakes the waiting calls, and interrupts the running one. */
    record DeleteNow(String key) implements InTurn {}

    /** Interrupts the running call. The answer is false if there is none. */
    record Interrupt(String key) implements ShardRequest {}

    /** Asks for the {@link KeyAdmin.Activity} of one key, or of all. */
    record Report(Optional<String> key) implements ShardRequest {}

    /** The answer is the number of the repeated sends and timers. */
    record RepeatFailed(KeyAdmin.Selection which) implements ShardRequest {}

    /** The answer is the number of the discarded sends and timers. */
    record DiscardFailed(KeyAdmin.Selection which) implements ShardRequest {}

    /** Asks for the stored states of some keys, as a {@code Map<String, byte[]>}. */
    record SampleStates() implements ShardRequest {}

    /** Asks what holds up a call at its key. The answer is a {@link Wait}, or null if the call does not wait for a key. */
    record FindWait(Wait of) implements ShardRequest {}

    /** An open call, for which another key waits. It is known by its caller's process and its number there. */
    record Wait(String namespace, String name, String key, String caller, long number) {}

    /** A call that is answered as soon as the shard's actor runs, also before the journal has its definition. */
    record Ping() implements ActorCall<Shard, Boolean> {
        @Override
        @Unlisted
        public Boolean on(Shard shard) {
            return true;
        }

        public static boolean is(BodyCode code) {
            return code.ownerName().equals(Ping.class.getName());
        }
    }
}
