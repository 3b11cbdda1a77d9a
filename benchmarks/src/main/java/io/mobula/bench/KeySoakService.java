package io.mobula.bench;

import io.mobula.api.ActorContext;
import io.mobula.api.ActorsByKey;
import io.mobula.api.KeyOptions;
import io.mobula.api.ObjectRef;
import io.mobula.api.Restorable;
import io.mobula.api.TimerListener;
import io.mobula.serve.ReplicaContext;
import io.mobula.serve.RequestKey;
import io.mobula.serve.Serve;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Random;

/** The models and sessions of a {@link KeySoak}. A class with their lambdas must not name the runtime, which jobs cannot load. */
record KeySoakService(ActorsByKey<Session> sessions) {
    static final String PATH = "/turn";

    /** The session that never ends. Its map exceeds the log of its shard, so files are written and merged. */
    static final String LARGE_SESSION = "large";

    /** Each turn saves a page. With this size, the log of each shard is full and replaced about every six minutes. */
    private static final int PAGE_BYTES = 8 << 10;

    private static final int PAGE_BYTES_OF_LARGE_SESSION = 64 << 10;
    private static final int PAGES = 2;
    private static final int PAGES_OF_LARGE_SESSION = 20;
    private static final int MODELS_PER_REPLICA = 4;
    private static final Duration SLEEP_AFTER = Duration.ofSeconds(5);
    private static final Duration EXPIRY = Duration.ofSeconds(15);

    /** @param number counts the turns of the session from 1 */
    record Turn(String model, String session, int number) {}

    /** @param version the older of the versions of the model and the session */
    record Answer(String model, int turns, int version) {}

    static final class Model {
        private final String name = ReplicaContext.current().key();

        /** Makes a model that is never dropped visible in the heap. */
        final byte[] weights = new byte[64 << 10];

        private final ActorsByKey<Session> sessions;
        private final int version;

        Model(ActorsByKey<Session> sessions, int version) {
            this.sessions = sessions;
            this.version = version;
        }

        Answer answer(Turn turn) {
            Answer saved = sessions.of(turn.session())
                    .call(session -> session.addOnce(turn))
                    .get();
            return new Answer(name, saved.turns(), Math.min(version, saved.version()));
        }
    }

    static final class Session implements Restorable<Integer>, TimerListener {
        private final Map<String, byte[]> pages = ActorContext.current().savedMap("pages");
        private final String key;
        private final int version;
        private int turns;

        Session(String key, int version) {
            this.key = key;
            this.version = version;
        }

        /** An HTTP request may run twice. After a lost turn, the count stays behind the turn's number. */
        Answer addOnce(Turn turn) {
            return new Answer(turn.model(), turn.number() > turns ? add() : turns, version);
        }

        /** Replaces the oldest page, checks it, and returns the number of turns. */
        int add() {
            int kept = key.equals(LARGE_SESSION) ? PAGES_OF_LARGE_SESSION : PAGES;
            byte[] oldest = pages.put(Integer.toString(turns % kept), page(turns));
            if (!Arrays.equals(oldest, turns < kept ? null : page(turns - kept)))
                throw new IllegalStateException("The saved map of " + key + " is wrong after " + turns + " turns");
            return ++turns;
        }

        private byte[] page(int turn) {
            var bytes = new byte[key.equals(LARGE_SESSION) ? PAGE_BYTES_OF_LARGE_SESSION : PAGE_BYTES];
            new Random(Objects.hash(key, turn)).nextBytes(bytes);
            return bytes;
        }

        @Override
        public void onTimer(String name) {
            ActorContext.current().exit();
        }

        @Override
        public Integer snapshot() {
            return turns;
        }

        @Override
        public void restore(Integer saved) {
            turns = saved;
        }
    }

    void deploy(Serve serve, int version) {
        sessions.define(KeyOptions.DEFAULT.sleepAfter(SLEEP_AFTER), key -> new Session(key, version));
        serve.deployment("models", Model.class)
                .maxOngoing(16)
                .replicas(KeySoak.NODES)
                .key(RequestKey.field("model"))
                .objectPerKey(MODELS_PER_REPLICA)
                .post(PATH, Turn.class, Model::answer)
                .deploy(() -> new Model(sessions, version));
    }

    /** Adds a turn without a number, so only the runtime keeps it from counting twice. */
    ObjectRef<Integer> add(String session) {
        return sessions.of(session).call(Session::add);
    }

    ObjectRef<Integer> turns(String session) {
        return sessions.of(session).call(Session::snapshot);
    }

    ObjectRef<?> expire(String session) {
        return sessions.of(session).run(_ -> ActorContext.current().setTimer("expiry", EXPIRY));
    }
}
