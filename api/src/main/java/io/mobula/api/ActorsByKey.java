package io.mobula.api;

import java.util.stream.Stream;

/**
 * An actor for each key, such as a user, a device or a model. Nobody starts or stops these actors.
 *
 * {@snippet :
 * ActorsByKey<Cart> carts = mobula.byKey(Cart.class, "carts").define(user -> new Cart());
 * int items = carts.of("ada").call(cart -> cart.add("tea")).get();
 * }
 *
 * <p>The actor of a key <em>wakes</em> at a call: the factory creates its object, and {@link Restorable#restore} gets the
 * state that was saved after its last call. It <em>sleeps</em> when it is idle or memory is short. Its object is then
 * dropped, and closed if it is {@link AutoCloseable}. A sleeping key takes only the disk space of its state.
 *
 * <p>The actors and their state outlive the program, until {@link #remove}. An embedded program keeps the state in the
 * user's Mobula folder, where its next start finds it.
 *
 * <p>A body may capture this object, and so may the factory.
 *
 * <p>Thread safety: all methods may be called from any thread.
 *
 * @param <A> the class of the actors, or one of its supertypes
 */
public interface ActorsByKey<A> {
    /** {@link #define(KeyOptions, Fn)} with {@link KeyOptions#DEFAULT}. */
    @CanIgnoreReturnValue
    default <R extends Restorable<?>> ActorsByKey<A> define(Fn<String, R> factory) {
        return define(KeyOptions.DEFAULT, factory);
    }

    /**
     * Sets the code of the actors, and returns this object when they can be called. A program that only calls them need
     * not define them.
     *
     * <p>If the program, the factory's captured values or the options differ from the last definition, this is a new
     * version. It takes over the saved state and the waiting calls.
     *
     * <p>Failure: {@code CodeException} if this version cannot read a sample of the stored states. The earlier version stays.
     *
     * @param factory creates the object of a key, each time the key wakes. It may run for several keys at once. It may
     *     capture the same as the factory of a {@linkplain ActorBuilder#detached detached} actor
     */
    @CanIgnoreReturnValue
    <R extends Restorable<?>> ActorsByKey<A> define(KeyOptions options, Fn<String, R> factory);

    /**
     * The actor of a key. This sends no message.
     *
     * <p>Failure: {@code IllegalArgumentException} unless the key is valid Unicode of 1 to 1,024 bytes in UTF-8.
     */
    KeyHandle<A> of(String key);

    /** The keys that have a saved state, sorted by code points. They are read in pages, while the stream is consumed. */
    default Stream<String> keys() {
        return keys("");
    }

    /** Those of the {@link #keys()} that begin with this text. */
    Stream<String> keys(String prefix);

    /** Deletes the definition and the state of all keys. Open calls fail. Does nothing if there is no definition. */
    void remove();

    String name();
}
