package io.mobula.api.spi;

/**
 * A record that is the body of many different tasks, and names them itself unless the caller does. As the factory of an
 * actor, it names the class that users see, such as {@code shop.Cart} for a class in Python.
 */
public interface NamedBody {
    /** Ends the name of a call that its user has left out of lists, so that a message about the call explains its absence there. */
    String UNLISTED = " (unlisted)";

    String taskName();

    /** For the factory of actors by key: whether their states are Python pickles, which no Java program can show. */
    default boolean savesPickles() {
        return false;
    }

    /** See {@link Unlisted}. */
    default boolean isUnlisted() {
        return false;
    }
}
