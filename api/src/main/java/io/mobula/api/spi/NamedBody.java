package io.mobula.api.spi;

/**
 * A record that is the body of many different tasks, and names them itself unless the caller does. As the factory of an
 * actor, it names the class that users see, such as {@code shop.Cart} for a class in Python.
 */
public interface NamedBody {
    /** Ends the name of an actor call that lists, counts and timelines leave out. They keep its failures. */
    String UNLISTED = " (unlisted)";

    String taskName();

    /** For the factory of actors by key: whether their states are Python pickles, which no Java program can show. */
    default boolean savesPickles() {
        return false;
    }

    /** Marks the name. The mark is a part of it, because earlier releases write and read it there (ADR 101). */
    static String unlisted(String name) {
        return name + UNLISTED;
    }

    static boolean isUnlisted(String name) {
        return name.endsWith(UNLISTED);
    }
}
