package io.mobula.run.record;

/**
 * A record that is stored in place of a value whose own class cannot have {@link Field}s, such as a class of the API.
 * It also has the method {@code static of(T)}.
 */
public interface StandIn<T> {
    T original();
}
