package io.mobula.api.spi;

import io.mobula.api.Mobula;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lists, inspects and deletes the actors by key of a project, without their classes. It also works while their code does
 * not run.
 *
 * <p>Failure: {@code KEYS_NOT_DEFINED} for an unknown name; {@code IllegalStateException} for a change of actors that
 * another embedded program uses. Thread safety: any thread; methods block.
 */
public interface KeyAdmin {
    /** A {@link Key} lists at most this many saved maps, and as many timers. It also limits the lists of an {@link Activity}. */
    int MAX_PARTS = 100;

    static KeyAdmin of(Mobula session) {
        return Providers.get().keys().admin(session);
    }

    record Name(String namespace, String name) {
        public static final String DEFAULT_NAMESPACE = "default";

        /** The name for lists and the audit log. It has the namespace, unless that is the default one. */
        public String text() {
            return namespace.equals(DEFAULT_NAMESPACE) ? name : name + " (" + namespace + ")";
        }
    }

    enum CodeState {
        RUNNING,
        /** Some keys cannot be called yet, because their shards start or find no node. */
        WAITING,
        /** Only the saved state is left. The next {@code define} continues with it. */
        STOPPED
    }

    /**
     * The actors by key of one name.
     *
     * @param type the name of their class
     * @param remark why they wait, or that another embedded program runs them
     * @param sizeBytes the stored size of all keys, with the changes and deletions that are not merged yet
     */
    record Summary(
            String namespace,
            String name,
            String type,
            CodeState state,
            Optional<String> remark,
            List<String> nodes,
            long sizeBytes,
            long sleepAfterMillis,
            List<String> selectors) {}

    enum KeyState {
        AWAKE,
        ASLEEP,
        /** Another embedded program runs the key. */
        UNKNOWN
    }

    /**
     * One key, as its last call has saved it.
     *
     * @param node runs the key, or will when it wakes
     * @param snapshot with its secrets masked
     * @param maps the first saved maps that have entries, by name
     * @param timers the timers that are due first
     */
    record Key(
            String key,
            KeyState state,
            Optional<String> node,
            ValueOutline snapshot,
            long snapshotBytes,
            List<SavedMap> maps,
            long mapCount,
            List<Timer> timers,
            long timerCount) {}

    record SavedMap(String name, long entries) {}

    record Timer(String name, Instant due) {}

    /** A key of any name. */
    record Receiver(Name name, String key) {}

    enum FailedState {
        /** It waits for its next attempt. */
        PAUSING,
        RUNNING,
        /** It has used up its attempts, and waits for an operator or a new version. */
        KEPT
    }

    /**
     * A send or a timer whose last attempt has failed.
     *
     * @param key has made the send, or has the timer. The send of a program or a task belongs to its receiver
     * @param receiver present for a send
     * @param timer present for a timer
     * @param time the end of the last attempt
     */
    record FailedWork(
            String id,
            String key,
            Optional<Receiver> receiver,
            Optional<String> timer,
            FailedState state,
            int attempts,
            Instant time,
            String error) {}

    /** The failed sends and timers that match all the values that are present. */
    record Selection(Optional<String> key, Optional<String> id) {
        /** The text for the audit log. */
        public String text() {
            return id.or(() -> key).orElse("all keys");
        }
    }

    record LastError(Instant time, String message) {}

    /**
     * The present work of one key.
     *
     * @param runningMillis zero without a running call
     * @param callsPerSecond an average over about the last minute
     * @param lastError forgotten when the key moves to another process
     */
    record Load(
            String key,
            Optional<String> runningCall,
            long runningMillis,
            int waitingCalls,
            double callsPerSecond,
            Optional<LastError> lastError) {}

    /** Sums over all selected keys, also those that are not listed. */
    record Totals(long awakeKeys, long waitingCalls, double callsPerSecond, long longestCallMillis, long failedWork) {}

    /**
     * The present work of some keys, and their failures.
     *
     * @param busiest first the keys whose call has run for a second or more, then by the length of the queue, then by rate
     * @param failed the sends and timers with the most attempts
     * @param silentShards shards that should run, but have not answered. Their keys are missing
     */
    record Activity(List<Load> busiest, List<FailedWork> failed, Totals totals, int silentShards) {}

    /** The names in all namespaces, sorted. */
    List<Name> names();

    /** Empty for an unknown name. */
    Optional<Summary> summary(Name name);

    /**
     * The keys with this prefix, in their order.
     *
     * @param after the last key of the previous page
     */
    Stream<String> keys(Name name, String prefix, Optional<String> after);

    /** Empty if the key has no state. This neither wakes the key nor waits for its calls. */
    Optional<Key> inspect(Name name, String key);

    /** The activity of one key, or of all. A key without a state may have some, too. */
    Activity activity(Name name, Optional<String> key);

    /** Interrupts the key's running call, whose changes are then undone. Returns false if it runs none. */
    boolean interrupt(Name name, String key);

    /** Ends the pauses of failed sends and timers, and gives them all attempts again. Returns their number. */
    int repeatFailed(Name name, Selection which);

    /** Drops failed sends and timers for good, except for those that run now. Returns their number. */
    int discardFailed(Name name, Selection which);

    /** Like {@link #delete}, but interrupts the running call. The waiting calls then find a new object. */
    boolean deleteNow(Name name, String key);

    /** The stored states on which a new version is tried, by their keys. Empty for an unknown name. */
    Map<String, SavedValue> sampleStates(Name name);

    /** Deletes the key after its earlier calls. Returns false if it has no state. */
    boolean delete(Name name, String key);

    /** Deletes the definition and all keys. */
    void remove(Name name);
}
