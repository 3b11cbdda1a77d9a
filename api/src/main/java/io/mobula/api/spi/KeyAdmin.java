package io.mobula.api.spi;

import io.mobula.api.Mobula;
import java.time.Instant;
import java.util.List;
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
    /** A {@link Key} lists at most this many saved maps, and as many timers. It also limits {@link FailedSends}. */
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

    /** The receiver of a saved send, and the error of its last attempt. */
    record FailedSend(Name name, String key, String error) {}

    /** @param count includes the sends that are not listed */
    record FailedSends(List<FailedSend> oldest, long count) {}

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

    /**
     * The sends of this key that have failed and are still saved. A deleted key may have some, too.
     *
     * @return empty if its node cannot be asked, because the cluster does not speak protocol version 7 yet
     */
    Optional<FailedSends> failedSends(Name name, String key);

    /** Deletes the key after its earlier calls. Returns false if it has no state. */
    boolean delete(Name name, String key);

    /** Deletes the definition and all keys. */
    void remove(Name name);
}
