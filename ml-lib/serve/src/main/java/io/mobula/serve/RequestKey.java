package io.mobula.serve;

import io.mobula.api.spi.PrintableText;
import io.mobula.serve.routing.KeySource;

/**
 * The part of an HTTP request that has its key. See {@link Deployment#key}.
 *
 * {@snippet :
 * serve.deployment("chat", Chat.class).key(RequestKey.header("X-Session"))
 * }
 *
 * <p>A key is a text of 1 to 1,024 bytes in UTF-8, without control characters. A request with any other key, or with two, gets status 400.
 *
 * <p>Immutable.
 */
public final class RequestKey {
    private final KeySource source;

    private RequestKey(KeySource.Part part, String name) {
        if (name.isEmpty()) throw new IllegalArgumentException("The name of the key's " + part.noun() + " is empty");
        source = new KeySource(part, name);
    }

    /** A header, or the metadata of a gRPC call. The case of its name does not matter. */
    public static RequestKey header(String name) {
        if (!name.matches("[!#$%&'*+.^_`|~0-9A-Za-z-]*"))
            throw new IllegalArgumentException("\"" + PrintableText.of(name) + "\" cannot be the name of a header");
        return new RequestKey(KeySource.Part.HEADER, name);
    }

    /** A parameter of the route's path, such as {@code id} in {@code /chat/{id}}. */
    public static RequestKey path(String parameter) {
        return new RequestKey(KeySource.Part.PATH, parameter);
    }

    /** A parameter of the query. */
    public static RequestKey query(String parameter) {
        return new RequestKey(KeySource.Part.QUERY, parameter);
    }

    /**
     * A field of the JSON object in the body, whose value is a string or a whole number. Fields of nested objects do not count.
     *
     * <p>Cost: the listener reads the body up to this field.
     */
    public static RequestKey field(String name) {
        return new RequestKey(KeySource.Part.FIELD, name);
    }

    KeySource source() {
        return source;
    }

    @Override
    public String toString() {
        return source.toString();
    }
}
